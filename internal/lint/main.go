// Command lint runs internal/dev/lint under the path that earlier releases documented.
package main

import "headwater/internal/dev/forward"

func main() { forward.To("lint") }

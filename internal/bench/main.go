// Command bench runs internal/dev/bench under the path that earlier releases documented.
package main

import "headwater/internal/dev/forward"

func main() { forward.To("bench") }

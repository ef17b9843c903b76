// Command dist runs internal/dev/dist under the path that earlier releases documented.
package main

import "headwater/internal/dev/forward"

func main() { forward.To("dist") }

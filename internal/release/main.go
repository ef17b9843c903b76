// Command release runs internal/dev/release under the path that earlier releases documented.
package main

import "headwater/internal/dev/forward"

func main() { forward.To("release") }

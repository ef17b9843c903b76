// Command rehearse runs internal/dev/rehearse under the path that earlier releases documented.
package main

import "headwater/internal/dev/forward"

func main() { forward.To("rehearse") }

// Command serve runs internal/dev/kafka under the path that earlier releases documented.
package main

import "headwater/internal/dev/forward"

func main() { forward.To("kafka") }

// Command sqlscore runs internal/dev/sqlscore under the path that earlier releases documented.
package main

import "headwater/internal/dev/forward"

func main() { forward.To("sqlscore") }

// Writergen generates the GraphQL server of gateway/internal/api: it runs gqlgen, and adds a plugin that writes
// writers_generated.go. Run it with
//
//	go generate ./gateway/internal/api
//
// gqlgen binds each field of schema.graphql to a Go method or struct field and generates an executor of queries. For
// the types that can be part of an answer with nodes, the plugin generates an objectWriter with the same bindings,
// which replaces the executor there because it is much faster.
//
// The writer of a field calls the method or reads the struct field that gqlgen is bound to. Where that is too slow, the
// Go type can also have an unexported method with the same name, such as producers for Producers, which the writer
// prefers. It must have one of these signatures:
//
//	func(context.Context) (*relatedNodes, error)  // loads the related nodes of a whole list
//	func() (key K, ok bool)                       // if ok, the value is the same for all objects with this key
//	func() iter.Seq[*T]                           // yields elements that are valid until the next one
//	func(*nodeBuffer) node                        // builds the node in a buffer
//
// If a field cannot be written, go generate fails and says why.
package main

import (
	"fmt"
	"os"

	"github.com/99designs/gqlgen/api"
	"github.com/99designs/gqlgen/codegen/config"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "writergen:", err)
		os.Exit(1)
	}
}

func run() error {
	cfg, err := config.LoadConfigFromDefaultLocations()
	if err != nil {
		return err
	}
	return api.Generate(cfg, api.AddPlugin(plugin{}))
}

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
)

// listLayers prints the layers of the catalog.
func listLayers(ctx context.Context, a *admin, _ []string) error {
	var answer struct {
		Catalog struct {
			Layering struct{ Layers []json.RawMessage }
		}
	}
	if err := a.graphql(ctx, "{ catalog { layering { layers { name patterns optional } } } }", nil, &answer); err != nil {
		return err
	}
	return a.print(answer.Catalog.Layering.Layers, "LAYER name, PATTERNS patterns, OPTIONAL optional")
}

// layerVariables returns the variables of setLayers.
func layerVariables(_ *admin, args []string) (map[string]any, error) {
	if len(args) == 1 && !strings.Contains(args[0], "=") {
		return map[string]any{"preset": args[0]}, nil
	}
	var layers []any
	for _, arg := range args {
		name, patterns, ok := strings.Cut(arg, "=")
		if !ok {
			return nil, fmt.Errorf("%q is not a layer like 'staging=stg_*,staging.*'", arg)
		}
		name, optional := strings.CutSuffix(name, "?")
		layers = append(layers, map[string]any{"name": name, "patterns": strings.Split(patterns, ","), "optional": optional})
	}
	return map[string]any{"layers": layers}, nil
}

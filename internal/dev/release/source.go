package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
)

// configTypes has the types into which configuration files are read, in any release, with what they configure.
var configTypes = map[string]string{
	"RegionConfig": "region", "config": "region",
	"GatewayConfig": "gateway", "gatewayConfig": "gateway",
	"StandbyConfig": "standby",
}

var (
	metricName   = regexp.MustCompile(`^"(headwater_\w+)"$`)
	variableName = regexp.MustCompile(`HEADWATER_[A-Z_]+`)
)

// declared returns what a running program does not show, from its source: the keys of configuration files, environment
// variables that it names (the others follow from flags), and all metrics, also those of Kafka and NebulaGraph.
func declared(source string) (lines []string, err error) {
	types := map[string]ast.Expr{}
	visit := func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.TypeSpec:
			types[n.Name.Name] = n.Type
		case *ast.BasicLit:
			if m := metricName.FindStringSubmatch(n.Value); m != nil {
				lines = append(lines, "metric "+m[1])
			}
			for _, name := range variableName.FindAllString(n.Value, -1) {
				lines = append(lines, "variable "+name)
			}
		}
		return true
	}
	for _, dir := range []string{"cmd/headwater", "server"} {
		files, err := filepath.Glob(filepath.Join(source, dir, "*.go"))
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") {
				continue
			}
			f, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
			if err != nil {
				return nil, err
			}
			ast.Inspect(f, visit)
		}
	}
	for name, role := range configTypes {
		lines = append(lines, yamlKeys("setting "+role+" ", types[name], types)...)
	}
	return lines, nil
}

// yamlKeys returns the paths of the keys that a type has in YAML.
func yamlKeys(prefix string, t ast.Expr, types map[string]ast.Expr) (keys []string) {
	switch t := t.(type) {
	case *ast.Ident:
		return yamlKeys(prefix, types[t.Name], types)
	case *ast.ArrayType:
		return yamlKeys(prefix, t.Elt, types)
	case *ast.StructType:
		for _, f := range t.Fields.List {
			if f.Tag == nil {
				continue
			}
			switch key, option, _ := strings.Cut(reflect.StructTag(strings.Trim(f.Tag.Value, "`")).Get("yaml"), ","); {
			case option == "inline":
				keys = append(keys, yamlKeys(prefix, f.Type, types)...)
			case key != "" && key != "-":
				keys = append(append(keys, prefix+key), yamlKeys(prefix+key+".", f.Type, types)...)
			}
		}
	}
	return keys
}

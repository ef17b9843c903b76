package main

import (
	"errors"
	"fmt"
	"go/types"
	"strings"

	"github.com/99designs/gqlgen/codegen"
	"github.com/99designs/gqlgen/codegen/templates"
	"github.com/vektah/gqlparser/v2/ast"
)

// leafMethods has the method of jsonWriter for each Go type that leaves of the schema are bound to.
var leafMethods = map[string]string{
	"bool":                                  "bool",
	"*bool":                                 "optionalBool",
	"float64":                               "float",
	"*float64":                              "optionalFloat",
	"int":                                   "int",
	"*int":                                  "optionalInt",
	"[]int":                                 "ints",
	"string":                                "string",
	"*string":                               "optionalString",
	"[]string":                              "strings",
	"headwater/gateway/internal/api.NodeID": "id",
	"[][]headwater/gateway/internal/api.NodeID": "idLists",
	"[]headwater/graph.Kinds":                   "kinds",
	"headwater/gateway/internal/api.Time":       "time",
	"headwater/gateway/internal/api.JSON":       "json",
	"headwater/gateway/internal/api.ServiceUse": "serviceUse",
	"headwater/gateway/internal/api.ChangeKind": "changeKind",
	"headwater/graph.DeclarationKind":           "declarationKind",

	"[]headwater/gateway/internal/api.NodeID":     "ids",
	"[]headwater/gateway/internal/api.JSON":       "jsons",
	"*headwater/gateway/internal/api.JSON":        "jsonPointer",
	"headwater/gateway/internal/api.ImpactEffect": "effect",
	"headwater/gateway/internal/api.Activity":     "activity",
	"headwater/gateway/internal/api.ImpactCause":  "cause",

	"headwater/gateway/internal/api.SQLConditionKind": "conditionKind",
	"*headwater/gateway/internal/api.Authority":       "authority",
	"[]headwater/gateway/internal/api.Fact":           "facts",

	"headwater/gateway/internal/api.FixStage":  "fixStage",
	"headwater/gateway/internal/api.NeedKind":  "needKind",
	"[]headwater/gateway/internal/api.NeedUse": "needUses",

	"*headwater/gateway/internal/api.ProbeVerdict": "probeVerdict",
	"*headwater/gateway/internal/api.Exposure":     "exposure",
}

// fieldWriter returns the statements that return the writer of a field.
func fieldWriter(f *codegen.Field) (string, error) {
	object := templates.CurrentImports.LookupType(f.Object.Reference())
	if f.IsResolver || !f.IsMethod() && !f.IsVariable() || f.VOkFunc || f.Stream {
		return "", fmt.Errorf("add a method %s to the Go type %s", f.GoFieldName, object)
	}
	if f.TypeReference.Definition.IsLeafType() {
		goType := types.TypeString(f.TypeReference.GO, nil)
		method := leafMethods[goType]
		switch {
		case method == "" && f.IsVariable() && f.TypeReference.Definition.Kind == ast.Enum && !f.TypeReference.IsSlice():
			value := "&v." + f.GoFieldName
			if f.TypeReference.IsPtr() {
				value = value[1:]
			}
			return fmt.Sprintf("return func(w *jsonWriter, v %s) { writeEnum(w, %s) }", object, value), nil
		case method == "":
			return "", fmt.Errorf("jsonWriter has no method for the Go type %s; add it there and to leafMethods of writergen", goType)
		case f.IsVariable():
			return fmt.Sprintf("return func(w *jsonWriter, v %s) { w.%s(v.%s) }", object, method, f.GoFieldName), nil
		case !f.MethodHasContext && f.NoErr && len(f.Args) == 0:
			return fmt.Sprintf("return func(w *jsonWriter, v %s) { w.%s(v.%s()) }", object, method, f.GoFieldName), nil
		}
		return boundWriter(f, object, "(*jsonWriter)."+method)
	}
	newWriter := "new" + f.TypeReference.Definition.Name + "Writer(ctx, f.Selections)"
	write, err := valueFunc(f, newWriter+".write")
	if code := unexportedWriter(f, object, newWriter, write); code != "" {
		return code, nil
	}
	if err != nil {
		return "", err
	}
	return boundWriter(f, object, write)
}

// valueFunc returns an expression for the function that writes the value of a field. write is an expression for the
// function that writes one object.
func valueFunc(f *codegen.Field, write string) (string, error) {
	t := types.Unalias(f.TypeReference.GO)
	if list, ok := t.(*types.Slice); ok && f.Type.NonNull && f.Type.Elem.NonNull {
		elem := types.Unalias(list.Elem())
		if _, isPointer := elem.(*types.Pointer); isPointer || types.IsInterface(elem) {
			return "each(" + write + ")", nil
		}
		if _, isStruct := elem.Underlying().(*types.Struct); isStruct {
			return "eachPointer(" + write + ")", nil
		}
	}
	if _, isPointer := t.(*types.Pointer); isPointer && !f.Type.NonNull {
		return "pointerOrNull(" + write + ")", nil
	} else if isPointer || types.IsInterface(t) && f.Type.NonNull {
		return write, nil
	} else if types.IsInterface(t) {
		return "interfaceOrNull(" + write + ")", nil
	}
	return "", fmt.Errorf("writergen cannot write the Go type %s as %s; it supports pointers, interfaces,"+
		" and lists without null of pointers, interfaces or structs", t, f.Type)
}

// boundWriter returns the writer of a field that calls the method, or reads the struct field, that gqlgen is bound to.
// write is an expression for the function that writes the value.
func boundWriter(f *codegen.Field, object, write string) (string, error) {
	value := templates.CurrentImports.LookupType(f.TypeReference.GO)
	method := "(" + object + ")." + f.GoFieldName
	var setup, code string
	switch {
	case f.IsVariable():
		code = fmt.Sprintf("writeField(f, func(v %s) %s { return v.%s }, %s)", object, value, f.GoFieldName, write)
	case len(f.Args) > 0 && f.MethodHasContext:
		return "", errors.New("writergen cannot call a method that takes both a context and arguments")
	case len(f.Args) > 0:
		setup = "args, err := new(executionContext)." + f.ArgsFunc() +
			"(ctx, f.ArgumentMap(graphql.GetOperationContext(ctx).Variables))\n"
		var args []string
		for _, a := range f.Args {
			goType := templates.CurrentImports.LookupType(a.TypeReference.GO)
			args = append(args, fmt.Sprintf("args[%q].(%s)", a.Name, goType))
		}
		call := "v." + f.GoFieldName + "(" + strings.Join(args, ", ") + ")"
		if f.NoErr {
			call += ", nil"
		}
		code = fmt.Sprintf(`writeChecked(ctx, f, func(v %s) (none %s, _ error) {
			if err != nil {
				return none, err
			}
			return %s
		}, %s)`, object, value, call, write)
	case f.MethodHasContext:
		code = fmt.Sprintf("writeLoaded(ctx, f, %s, %s)", method, write)
	case !f.NoErr:
		code = fmt.Sprintf("writeChecked(ctx, f, %s, %s)", method, write)
	default:
		code = fmt.Sprintf("writeField(f, %s, %s)", method, write)
	}
	return setup + "return " + orNull(f, code), nil
}

// unexportedWriter returns the writer of a field that calls the unexported method for it (see the package comment), or
// "" if there is none. newWriter is an expression for the writer of one object, and write one for the function that
// writes the value of the field.
func unexportedWriter(f *codegen.Field, object, newWriter, write string) string {
	named, ok := f.Object.Type.(*types.Named)
	if !ok {
		return ""
	}
	name := templates.LcFirst(f.GoFieldName)
	found, _, _ := types.LookupFieldOrMethod(named, true, named.Obj().Pkg(), name)
	method, ok := found.(*types.Func)
	if !ok {
		return ""
	}
	var signature []string // the types of parameters and results
	for _, tuple := range []*types.Tuple{method.Signature().Params(), method.Signature().Results()} {
		for v := range tuple.Variables() {
			signature = append(signature, types.TypeString(v.Type(), (*types.Package).Name))
		}
	}
	call := "(" + object + ")." + name
	switch s := strings.Join(signature, " "); {
	case s == "context.Context *api.relatedNodes error" && f.TypeReference.IsSlice():
		return "return " + orNull(f, fmt.Sprintf("writeRelated(ctx, f, %s, %s)", call, newWriter))
	case s == "context.Context *api.relatedNodes error":
		return "return " + orNull(f, fmt.Sprintf("writeRelatedOne(ctx, f, %s, %s)", call, newWriter))
	case s == "*api.nodeBuffer api.node":
		return fmt.Sprintf("return writeBuffered(f, %s, %s.write)", call, newWriter)
	case method.Signature().Params().Len() == 0 && len(signature) == 2 && signature[1] == "bool":
		return fmt.Sprintf("return writeMemoized(f, %s, (%s).%s, %s)", call, object, f.GoFieldName, write)
	case strings.HasPrefix(s, "iter.Seq["):
		return fmt.Sprintf("return writeField(f, %s, eachOf(%s.write))", call, newWriter)
	}
	return ""
}

// orNull returns an expression for a writer that writes null if the given one fails, where the schema allows that.
func orNull(f *codegen.Field, writer string) string {
	if f.Type.NonNull {
		return writer
	}
	return "orNull(" + writer + ")"
}

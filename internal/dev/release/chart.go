package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
)

const chartDir = "deploy/helm/headwater"

// A valueSchema is the JSON schema of a value of the Helm chart.
type valueSchema struct {
	// Type is a name, or a list of names.
	Type       any
	Enum       []any
	Properties map[string]valueSchema
	Items      *valueSchema
}

// chartValues returns the values that the chart in a source folder accepts, with their types and choices.
func chartValues(source string) ([]string, error) {
	text, err := os.ReadFile(filepath.Join(source, chartDir, "values.schema.json"))
	if err != nil {
		return nil, err
	}
	var values valueSchema
	if err := json.Unmarshal(text, &values); err != nil {
		return nil, fmt.Errorf("read the schema of the chart: %w", err)
	}
	return values.facts("chart values"), nil
}

func (s valueSchema) facts(path string) (lines []string) {
	types, isList := s.Type.([]any)
	if !isList && s.Type != nil {
		types = []any{s.Type}
	}
	for _, name := range types {
		lines = append(lines, fmt.Sprintf("%s %v", path, name))
	}
	for _, choice := range s.Enum {
		lines = append(lines, fmt.Sprintf("%s = %#v", path, choice))
	}
	for key, property := range s.Properties {
		lines = append(lines, property.facts(path+"."+key)...)
	}
	if s.Items != nil {
		lines = append(lines, s.Items.facts(path+"[]")...)
	}
	return lines
}

package metadata

import "testing"

func TestFieldHasTheTypeAndDescriptionOfItsDefinition(t *testing.T) {
	columns, err := SchemaColumns(`{"definitions": {"day": {"type": "string", "description": "A day."}},
		"properties": {"start": {"$ref": "#/definitions/day"}}}`)
	if err != nil || len(columns) != 1 || columns[0].Type != "string" || columns[0].Description != "A day." {
		t.Errorf("got %+v, %v", columns, err)
	}
}

package atlasapi

import (
	"encoding/json"
	"testing"
)

func TestAttributesOf(t *testing.T) {
	for value, want := range map[string]string{
		"basis=law, days=30":           `{"basis":"law","days":30}`,
		`in=["a","b"], note=x, y, a=b`: `{"in":["a","b"],"note":"x, y, a=b"}`,
		"code=007, empty=":             `{"code":"007","empty":""}`,
		"high":                         `{"value":"high"}`,
	} {
		if got, err := json.Marshal(attributesOf(value)); err != nil || string(got) != want {
			t.Errorf("%s: got %s, %v; want %s", value, got, err, want)
		}
	}
}

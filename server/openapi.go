package server

import (
	_ "embed"
	"encoding/json"
	"net/http"
	"sync"

	"go.yaml.in/yaml/v3"
)

// openAPIPath responds with the description of the HTTP routes.
const openAPIPath = "/openapi.json"

//go:embed openapi.yaml
var openAPISource []byte

// openAPI returns the description as JSON, in which the anchors of YAML are resolved: not all tools understand them.
var openAPI = sync.OnceValues(func() (json.RawMessage, error) {
	var description map[string]any
	if err := yaml.Unmarshal(openAPISource, &description); err != nil {
		return nil, err
	}
	return json.Marshal(description)
})

func serveOpenAPI(w http.ResponseWriter, _ *http.Request) {
	description, err := openAPI()
	if err != nil {
		writeJSON(w, http.StatusInternalServerError, map[string]string{"error": err.Error()})
		return
	}
	writeJSON(w, http.StatusOK, description)
}

package server

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"headwater/access"
	"headwater/gateway/atlasapi"
	"headwater/internal/budget"
)

// atlasHookPath is where hooks post their messages if they do not write to Kafka.
const atlasHookPath = atlasapi.Prefix + "v2/notification/topic/{topic}"

// routeAtlasStatus adds the routes by which Atlas' clients choose among servers and wait for one. Both readers and hooks ask them.
func (s *router) routeAtlasStatus() {
	for path, body := range map[string]map[string]string{
		"admin/status":  {"Status": "ACTIVE"},
		"admin/version": {"Name": "headwater", "Version": "v2", "Description": "A part of version 2 of the REST API of Apache Atlas"},
	} {
		s.handleFunc("GET "+atlasapi.Prefix+path, access.Public, func(w http.ResponseWriter, _ *http.Request) {
			writeJSON(w, http.StatusOK, body)
		})
	}
}

// serveAtlasHook accepts a list of messages, each of which is an object or a text with one. Valid ones count even if others are not.
func (s *Region) serveAtlasHook(w http.ResponseWriter, r *http.Request, body []byte) {
	if err := budget.JSON(body); err != nil {
		atlasapi.WriteError(w, http.StatusRequestEntityTooLarge, "the body "+err.Error())
		return
	}
	var messages []json.RawMessage
	if json.Unmarshal(body, &messages) != nil || strings.HasSuffix(r.PathValue("topic"), "ENTITIES") {
		atlasapi.WriteError(w, http.StatusBadRequest, "send a JSON array of messages for a topic of hooks, such as ATLAS_HOOK")
		return
	}
	load := importer{region: s}
	var err error
	for i := 0; i < len(messages) && err == nil; i++ {
		message, text := []byte(messages[i]), ""
		if json.Unmarshal(message, &text) == nil {
			message = []byte(text)
		}
		err = load.add(r.Context(), fmt.Sprint("message ", i), message)
	}
	if err == nil {
		err = load.flush(r.Context())
	}
	switch {
	case err != nil:
		atlasapi.WriteError(w, importStatus(err), fmt.Sprintf("%d messages were accepted, and then: %v", load.result.Accepted, err))
	case load.result.Failed > 0:
		atlasapi.WriteError(w, http.StatusBadRequest, strings.Join(load.result.Faults, "; "))
	default:
		w.WriteHeader(http.StatusNoContent)
	}
}

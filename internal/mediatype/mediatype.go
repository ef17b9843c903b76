// Package mediatype chooses the media type of the response to a GraphQL request.
package mediatype

import (
	"mime"
	"strings"
)

// The media types of responses. Clients get GraphQL only if they do not prefer plain JSON.
const (
	JSON        = "application/json"
	GraphQL     = "application/graphql-response+json"
	EventStream = "text/event-stream"
)

// Choose returns the first of these types that an Accept header lists. Some clients, such as urql, accept a stream
// for every query, but list it after JSON.
func Choose(accept string) string {
	if accept == "" {
		return JSON
	}
	for part := range strings.SplitSeq(accept, ",") {
		switch mediaType, _, err := mime.ParseMediaType(strings.TrimSpace(part)); {
		case err != nil:
		case mediaType == "*/*" || mediaType == "application/*" || mediaType == JSON:
			return JSON
		case mediaType == GraphQL || mediaType == EventStream:
			return mediaType
		}
	}
	return GraphQL
}

package sidestore

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"regexp"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/ingest/redact"
)

// RedactEncoded implements Store.Redact for a value of graph.Encode, given a function that removes its secrets.
func RedactEncoded[T any](value []byte, code func(*codec.Coder, *T), clean func(*T)) ([]byte, error) {
	v, err := graph.Decode(value, "stored value", code)
	if err != nil {
		return nil, err
	}
	before := graph.Encode(nil, &v, code)
	clean(&v)
	return ifChanged(before, graph.Encode(nil, &v, code)), nil
}

var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

// RedactJSON implements Store.Redact for JSON, which may be compressed with gzip. It ignores all other values.
//
// Each string is judged on its own. Unlike in a message, a key such as "token" does not make its value a secret.
func RedactJSON(key string, value []byte) ([]byte, error) {
	if unzipped, err := gzip.NewReader(bytes.NewReader(value)); err == nil {
		return redactZipped(key, unzipped)
	}
	if !json.Valid(value) {
		return nil, nil
	}
	return ifChanged(value, jsonString.ReplaceAllFunc(value, func(quoted []byte) []byte {
		var text string
		_ = json.Unmarshal(quoted, &text) // the value is valid
		if clean := redact.Text(text); clean != text {
			quoted, _ = json.Marshal(clean) // every string can be encoded
		}
		return quoted
	})), nil
}

func redactZipped(key string, unzipped io.Reader) ([]byte, error) {
	plain, err := io.ReadAll(unzipped)
	if err != nil {
		return nil, err
	}
	redacted, err := RedactJSON(key, plain)
	if redacted == nil {
		return nil, err
	}
	var b bytes.Buffer
	zipped := gzip.NewWriter(&b)
	_, err = zipped.Write(redacted)
	err = errors.Join(err, zipped.Close())
	return b.Bytes(), err
}

func ifChanged(before, after []byte) []byte {
	if bytes.Equal(before, after) {
		return nil
	}
	return after
}

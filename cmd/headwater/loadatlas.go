package main

import (
	"bufio"
	"context"
	"io"

	"headwater/ingest/atlas/export"
	"headwater/ingest/source"
)

// An atlasSplit is a source.LoadOptions.Split.
type atlasSplit = func(file string, in io.Reader, emit func(source.RawEvent) error, bad func(*source.SyntaxError) error) error

// splitAtlasExports returns a function that reads zip files as exports of Apache Atlas, and leaves all others to source.SplitFile.
func splitAtlasExports(ctx context.Context) atlasSplit {
	return func(file string, in io.Reader, emit func(source.RawEvent) error, bad func(*source.SyntaxError) error) error {
		buffered := bufio.NewReader(in)
		if !export.IsArchive(buffered) {
			return source.SplitFile(file, buffered, emit, bad)
		}
		index := -1
		return export.Read(ctx, buffered, export.Receiver{
			Message: func(_ string, body []byte) error {
				index++
				return emit(source.RawEvent{Index: index, Line: 1, Body: body})
			},
			Fault: func(reason string) error { return bad(&source.SyntaxError{Line: 1, Reason: reason}) },
		})
	}
}

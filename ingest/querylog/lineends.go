package querylog

import (
	"bufio"
	"bytes"
	"io"
)

// lineEndWindow is how much of a log is searched for a line feed.
const lineEndWindow = 64 << 10

// withLineFeeds returns a log whose lines end in a carriage return with line feeds instead, at the same offsets.
//
// In other logs a statement may contain that character, so it counts only if no line feed is near, or if it ends a
// header: the cells below that may have line feeds.
func withLineFeeds(in io.Reader, hasHeader bool) io.Reader {
	// A stream is read no further than to its first line feed, since more may be long in coming.
	buffered := bufio.NewReaderSize(&stickyReader{in: in}, lineEndWindow)
	var head []byte
	for err := error(nil); err == nil && bytes.IndexByte(head, '\n') < 0; {
		head, err = buffered.Peek(max(len(head)+1, buffered.Buffered()))
	}
	first, _, hasLineFeed := bytes.Cut(head, []byte("\n"))
	if bytes.IndexByte(bytes.TrimRight(first, "\r"), '\r') >= 0 && (hasHeader || !hasLineFeed) {
		return returnReplacer{buffered}
	}
	return buffered
}

// A stickyReader repeats its first error, which peeking would otherwise consume.
type stickyReader struct {
	in  io.Reader
	err error
}

func (r *stickyReader) Read(p []byte) (n int, _ error) {
	if r.err == nil {
		n, r.err = r.in.Read(p)
	}
	return n, r.err
}

// A returnReplacer replaces carriage returns by line feeds.
type returnReplacer struct{ in io.Reader }

func (r returnReplacer) Read(p []byte) (int, error) {
	n, err := r.in.Read(p)
	for i, c := range p[:n] {
		if c == '\r' {
			p[i] = '\n'
		}
	}
	return n, err
}

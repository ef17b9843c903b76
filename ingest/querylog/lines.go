package querylog

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"headwater/internal/budget"
	"headwater/internal/usertext"
)

// maxRecord is the size of the longest record, in bytes.
var maxRecord = budget.LogRecord.Max()

var tooLong = fmt.Sprintf("the record is longer than %d MiB", maxRecord>>20)

// A line is a line of a log without its end. The text of one that is too long is empty.
type line struct {
	text    string
	number  int
	offset  int64
	tooLong bool
}

func (l line) isBlank() bool { return !l.tooLong && strings.TrimSpace(l.text) == "" }

// lines reads lines, and takes them back.
type lines struct {
	in *bufio.Reader
	// back has the lines that were taken back, the next one last.
	back   []line
	count  int
	offset int64
	ended  bool
	// reread counts the bytes that were taken back after torn records.
	reread int64
	// codePage is the one that a line has clearly been in, or empty.
	codePage string
	// err is why reading has ended early.
	err error
}

func newLines(in io.Reader) *lines { return &lines{in: bufio.NewReaderSize(in, 16<<10)} }

// next returns the next line, or false at the end.
func (s *lines) next() (line, bool) {
	if last := len(s.back) - 1; last >= 0 {
		l := s.back[last]
		s.back = s.back[:last]
		return l, true
	}
	if s.ended {
		return line{}, false
	}
	l := line{number: s.count + 1, offset: s.offset}
	var text strings.Builder
	for {
		part, err := s.in.ReadSlice('\n')
		s.offset += int64(len(part))
		if l.tooLong = s.offset-l.offset > int64(maxRecord); !l.tooLong {
			text.Write(part)
		}
		if errors.Is(err, bufio.ErrBufferFull) {
			continue
		}
		if s.ended = err != nil; s.ended && err != io.EOF {
			s.err = err
			return line{}, false // the line is cut
		}
		break
	}
	if s.offset == l.offset {
		return line{}, false
	}
	if s.count++; !l.tooLong {
		l.text = strings.TrimRight(strings.TrimPrefix(s.inUnicode(text.String()), "\ufeff"), "\r\n")
	}
	return l, true
}

// inUnicode converts a line from the code page that it, or an earlier one, is clearly in. Other invalid bytes remain: they
// may be binary values, or the end of a statement that was cut.
func (s *lines) inUnicode(text string) string {
	const longest = 1 << 20 // detection decodes a line several times
	if len(text) > longest || utf8.ValidString(text) {
		return text
	}
	converted, guess := usertext.Text([]byte(text), s.codePage)
	if guess.Clear {
		s.codePage = guess.Name
	} else if guess.Name != "" {
		return text
	}
	return converted
}

// unread takes lines back, so that the first of them is the next.
func (s *lines) unread(list ...line) {
	for _, l := range slices.Backward(list) {
		s.back = append(s.back, l)
		s.reread += int64(len(l.text) + lineOverhead)
	}
	// If each line begins a record that never ends, the work is the square of their number.
	if err := budget.LogRereading.Check(int(max(0, s.reread-2*(s.offset+lineOverhead*int64(s.count))))); err != nil {
		s.back, s.ended, s.err = nil, true, err
	}
}

// peek returns the next line that is not blank, without white space before it. It is empty at the end.
func (s *lines) peek() string {
	for {
		l, ok := s.next()
		if !ok {
			return ""
		}
		if !l.isBlank() {
			s.unread(l)
			return strings.TrimSpace(l.text)
		}
	}
}

// each calls f with each line that is not blank, and reports those that are too long.
func (r *reader) each(f func(line) error) (err error) {
	for l, ok := r.lines.next(); ok; l, ok = r.lines.next() {
		if l.tooLong {
			err = r.fault(l, tooLong)
		} else if !l.isBlank() {
			err = f(l)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

var errTorn = errors.New("the record is torn: a quote is not closed where its field ends")

// csvRecord returns the fields of the record that begins with a line, and the further lines that it has taken. It returns errTorn
// if a quote is not closed where a field ends, or a *budget.Error. encoding/csv can't go back to the line after that one.
func (s *lines) csvRecord(first line, separator byte) (fields []string, taken []line, err error) {
	rest, size := first.text, 0
	for {
		var field string
		if !strings.HasPrefix(rest, `"`) {
			end := strings.IndexByte(rest, separator)
			if end < 0 {
				end = len(rest)
			}
			field, rest = rest[:end], rest[end:]
		} else {
			var quoted strings.Builder
			for rest = rest[1:]; ; {
				before, after, found := strings.Cut(rest, `"`)
				quoted.WriteString(before)
				if rest = after; strings.HasPrefix(rest, `"`) {
					quoted.WriteByte('"')
					rest = rest[1:]
				} else if found {
					break
				} else if next, more := s.next(); !more {
					return nil, taken, errTorn
				} else if taken, size = append(taken, next), size+len(next.text)+lineOverhead; next.tooLong || size > maxRecord {
					return nil, taken, errTorn
				} else {
					quoted.WriteByte('\n')
					rest = next.text
				}
			}
			field = quoted.String()
		}
		fields = append(fields, field)
		if err := budget.LogFields.Check(len(fields)); err != nil {
			return nil, taken, fmt.Errorf("the record %w", err)
		}
		if rest == "" || rest[0] != separator {
			if strings.TrimSpace(rest) != "" {
				return nil, taken, errTorn
			}
			return fields, taken, nil
		}
		rest = rest[1:]
	}
}

// lineOverhead is about how much memory a line takes besides its text.
const lineOverhead = 64

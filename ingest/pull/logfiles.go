package pull

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc64"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"headwater/ingest"
	"headwater/ingest/querylog"
	"headwater/internal/problem"
)

// LogFiles is the kind of a source that is a log in a file or a folder.
const LogFiles = "log"

const logPrefix = "log+"

// IsLogFiles reports whether a source is a log in files: log+FORMAT:PATH.
func IsLogFiles(from string) bool { return strings.HasPrefix(from, logPrefix) }

// OpenFiles returns a source that follows a log as it grows and is rotated. Its records go to accept.
func (accept AcceptLog) OpenFiles(c Config) (*Source, error) {
	format, path, _ := strings.Cut(strings.TrimPrefix(c.From, logPrefix), ":")
	path, query, _ := strings.Cut(strings.TrimPrefix(path, "//"), "?")
	parameters, err := url.ParseQuery(query)
	switch _, badPattern := filepath.Match(path, ""); {
	case err != nil || path == "" || badPattern != nil:
		return nil, errors.New("a log is written as log+FORMAT:PATH, like log+postgres:/var/log/postgresql/*.json")
	case len(c.Variables)+len(c.Schemas) > 0 || len(c.Namespaces) > 1 || c.SecretFile != "":
		return nil, errors.New("a log has no variables, schemas or secret, and one namespace")
	}
	f := &logFollower{accept: accept, path: path}
	f.options = querylog.Options{Format: format, Namespace: strings.Join(c.Namespaces, ""), Dialect: c.Dialect, Endless: true}
	if err := f.options.Set(parameters); err != nil {
		return nil, err
	}
	return &Source{Name: cmp.Or(c.Name, logPrefix+format+":"+path), Kind: LogFiles, read: f.read}, nil
}

// A logFollower reads what is new in the files of a log. Its cursor has how far each has been read.
//
// A file is known by its first bytes, so renaming, copying or truncating it loses nothing. Reading a part twice is harmless, since a query
// that has been seen is dropped.
type logFollower struct {
	accept  AcceptLog
	path    string
	options querylog.Options
}

// A logPosition says how far a file has been read.
type logPosition struct {
	// Offset is where to go on, and Size how long the file was.
	Offset, Size int64
}

// files returns the files of the log, the oldest first. Those of a single file include what it has been rotated to.
func (f *logFollower) files() (paths []string, err error) {
	pattern := f.path
	if info, err := os.Stat(f.path); err == nil && info.IsDir() {
		pattern = filepath.Join(f.path, "*")
	} else if !strings.ContainsAny(f.path, "*[") {
		pattern += "*"
	}
	matches, _ := filepath.Glob(pattern) // the pattern has been checked
	modified := map[string]time.Time{}
	for _, path := range matches {
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() && !strings.HasPrefix(info.Name(), ".") {
			paths, modified[path] = append(paths, path), info.ModTime()
		}
	}
	if len(paths) == 0 {
		return nil, fmt.Errorf("%s has no file, or may not be read", f.path)
	}

	// PostgreSQL writes a few lines to NAME.log beside NAME.json or NAME.csv.
	paths = slices.DeleteFunc(paths, func(path string) bool {
		name, isText := strings.CutSuffix(path, ".log")
		return isText && f.options.Format == "postgres" && (!modified[name+".json"].IsZero() || !modified[name+".csv"].IsZero())
	})
	slices.SortStableFunc(paths, func(a, b string) int { return modified[a].Compare(modified[b]) })
	return paths, nil
}

func (f *logFollower) read(ctx context.Context, cursor string) (u Update) {
	before, after := map[uint64]logPosition{}, map[uint64]logPosition{}
	_ = json.Unmarshal([]byte(cursor), &before) // without one, all is read
	paths, err := f.files()
	unreadable := 0
	for i := 0; i < len(paths) && err == nil; i++ {
		if err = f.readFile(ctx, paths[i], before, after, &u); errors.Is(err, fs.ErrNotExist) {
			err = nil // it has just been rotated
		}
		if errors.Is(err, ingest.ErrUnreadable) {
			unreadable++
		}
		if unreadable < len(paths) { // otherwise it is the source that fails
			err = u.Skip(paths[i], err)
		}
	}
	encoded, _ := json.Marshal(after) // it has only numbers
	u.Cursor, u.Err = string(encoded), err
	return u
}

// headBytes is how much of its first line identifies a file.
const headBytes = 4096

var headTable = crc64.MakeTable(crc64.ECMA)

// openLog is a variable because tests may run as root, whom no file is refused.
var openLog = os.Open

// readFile reads what is new in a file, and adds its position to after.
func (f *logFollower) readFile(ctx context.Context, path string, before, after map[uint64]logPosition, u *Update) (err error) {
	file, err := openLog(path)
	if err != nil {
		return fmt.Errorf("%w: %w", ingest.ErrUnreadable, err)
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	head := make([]byte, min(info.Size(), headBytes))
	if _, err := file.ReadAt(head, 0); err != nil && err != io.EOF {
		return err
	}
	isPacked := bytes.HasPrefix(head, []byte("\x1f\x8b"))
	first, _, whole := bytes.Cut(head, []byte("\n"))
	if !whole { // its lines may end in carriage returns
		first, _, whole = bytes.Cut(head, []byte("\r"))
	}
	if whole && !isPacked && f.options.Format != "queries" {
		head = first
	} else if !whole && !isPacked && len(head) < headBytes {
		return nil // its first line is being written
	}
	key := crc64.Checksum(head, headTable)
	at := before[key]
	if after[key] = at; at.Size == info.Size() && at.Offset == at.Size {
		return nil
	}

	// A packed file can only be read from its start, and a table of queries has its header there.
	if isPacked || at.Size > info.Size() || f.options.Format == "queries" {
		at.Offset = 0
	}
	isGrowing := at.Size != info.Size() && !isPacked
	resume, err := f.readPart(ctx, io.NewSectionReader(file, at.Offset, info.Size()-at.Offset), path, isGrowing, u)
	if resume < 0 {
		resume = info.Size() - at.Offset
	}
	after[key] = logPosition{Offset: at.Offset + resume, Size: info.Size()}
	return err
}

// readPart passes on the records of a part of a file. If the file is growing, the last record may be torn or may get more lines:
// it is held back, and its offset is returned. Otherwise the offset is -1.
func (f *logFollower) readPart(ctx context.Context, part *io.SectionReader, path string, isGrowing bool, u *Update) (resume int64, err error) {
	var batch []querylog.Record
	flush := func(records []querylog.Record) error {
		problems, err := f.accept(ctx, records)
		for _, p := range problems[:min(len(problems), maxProblems-len(u.Problems))] {
			u.Problems = append(u.Problems, ingest.Problem{Where: path}.Because(p.Why()))
		}
		return err
	}
	var stored error
	err = querylog.Read(part, f.options, func(r querylog.Record) error {
		if len(batch) == logBatch {
			stored, batch = flush(batch), batch[:0]
		}
		batch = append(batch, r)
		return cmp.Or(stored, ctx.Err())
	})
	if stored != nil || ctx.Err() != nil {
		return 0, err
	}
	if err != nil && len(u.Problems) < maxProblems { // it is no such log, and reading it again would not help
		u.Problems = append(u.Problems, ingest.Problem{Where: path}.Because(problem.Of(err)))
	}
	resume = -1
	if isGrowing && err == nil {
		if len(batch) > 0 {
			resume, batch = batch[len(batch)-1].Offset, batch[:len(batch)-1]
		} else {
			resume = lastLineStart(part)
		}
	}
	return resume, flush(batch)
}

// lastLineStart returns the offset after the last line break of a part, or 0 if that is far from its end.
func lastLineStart(part *io.SectionReader) int64 {
	from := max(0, part.Size()-1<<20)
	tail := make([]byte, part.Size()-from)
	n, _ := part.ReadAt(tail, from) // what can't be read is read again
	if i := bytes.LastIndexByte(tail[:n], '\n'); i >= 0 {
		return from + int64(i) + 1
	}
	return 0
}

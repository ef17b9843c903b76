package runs

import (
	"encoding/binary"
	"hash/crc32"
	"strings"

	"github.com/cespare/xxhash/v2"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/ingest"
	"headwater/internal/mention"
)

// The letters that follow the week in the keys of the lineage of runs; see the package comment.
const (
	shapeKeys  = 's'
	reportKeys = 'u'
	readerKeys = 'r'
	writerKeys = 'w'
)

// lineageKey returns the prefix of the keys of one letter that a name has in the week of a time.
func lineageKey(t int64, letter byte, id graph.ID) string {
	return strings.TrimSuffix(weekKey(t), "/") + string(rune(letter)) + string(id[:idBytes])
}

func hashKey(hash uint64) string { return string(binary.BigEndian.AppendUint64(nil, hash)) }

// A shape is what many runs of a process have in common: the names of their data stores, and their SQL without its
// dates. It is stored once a week.
type shape struct {
	subject graph.Name
	origin  string
	content []byte
}

func codeShape(c *codec.Coder, s *shape) {
	graph.CodeName(c, &s.subject)
	c.String(&s.origin)
	c.Bytes(&s.content)
}

// A report is what an event adds to its shape. It has no time, so equal events of a run share one key.
type report struct {
	shape      uint64
	dates      []string
	partitions []usedPartitions
}

type usedPartitions struct {
	store         graph.ID
	read, written []string
}

func codeReport(c *codec.Coder, r *report) {
	c.Uint(&r.shape)
	codec.Strings(c, &r.dates)
	codec.List(c, &r.partitions, idBytes, func(c *codec.Coder, p *usedPartitions) {
		c.Array(p.store[:idBytes])
		codec.Strings(c, &p.read)
		codec.Strings(c, &p.written)
	})
}

// recordLineage records what an event of a run names as read and written.
func (r *Recorder) recordLineage(d *graph.Delta, process graph.ID, partitions []usedPartitions) {
	c := &d.Content
	if len(c.Reads)+len(c.Writes)+len(c.SQL) == 0 || d.Time < r.Oldest.UnixNano() {
		return
	}
	template, dates := cutDates(c.SQL)
	content := graph.AppendContent(make([]byte, 0, 512+len(template)), &graph.Content{
		Facts: graph.Facts{Kind: c.Facts.Kind}, SQL: template, Dialect: c.Dialect, Database: c.Database,
		Writable: c.Writable, Reads: namesOnly(c.Reads), Writes: namesOnly(c.Writes),
	})
	hash := xxhash.Sum64(content) ^ xxhash.Sum64String(d.Origin)

	// Concurrent events may both find the shape missing. They then store the same.
	if key := lineageKey(d.Time, shapeKeys, process) + hashKey(hash); r.mustSet(key) {
		r.State.Set(key, graph.Encode(nil, &shape{d.Subject, d.Origin, content}, codeShape))
		r.indexUsers(d, process)
	}

	value := graph.Encode(nil, &report{hash, dates, partitions}, codeReport)
	key := lineageKey(d.Time, reportKeys, process) + hashKey(xxhash.Sum64String(d.Run))
	r.State.Set(string(binary.BigEndian.AppendUint32([]byte(key), crc32.ChecksumIEEE(value))), value)
}

// mustSet reports whether the key of a shape may be missing. Reading it would cost more than the rest of the event's
// history, so a state that remembers what it has written is asked instead.
func (r *Recorder) mustSet(key string) bool {
	if s, ok := r.State.(interface{ MustSet(string) bool }); ok {
		return s.MustSet(key)
	}
	return r.State.Get(key) == nil
}

func namesOnly(datasets []graph.Dataset) []graph.Dataset {
	names := make([]graph.Dataset, len(datasets))
	for i := range datasets {
		d := &datasets[i]
		names[i] = graph.Dataset{Name: d.Name, Aliases: d.Aliases, Lifecycle: d.Lifecycle, SQLName: d.SQLName}
	}
	return names
}

// indexUsers lists a process under the data stores of an event. The graph lacks those of failed and replaced runs.
func (r *Recorder) indexUsers(d *graph.Delta, process graph.ID) {
	var mentioned []mention.Table
	if c := &d.Content; c.SQL != "" && (len(c.Reads) == 0 || len(c.Writes) == 0) {
		mentioned = mention.Find(c.SQL, mention.Program).Tables
	}
	index := func(letter byte, use mention.Use, datasets []graph.Dataset) {
		add := func(id graph.ID) { r.State.Set(lineageKey(d.Time, letter, id)+string(process[:idBytes]), []byte{1}) }
		for i := range datasets {
			add(datasets[i].Name.ID())
		}
		for _, t := range mentioned {
			if t.Use&use != 0 {
				add(wordID(t.Name))
			}
		}
	}
	index(readerKeys, mention.Reads, d.Content.Reads)
	index(writerKeys, mention.Writes|mention.Defines, d.Content.Writes)
}

// MentionID returns the ID under which [Users] finds the processes whose SQL has the last part of a name.
func MentionID(n graph.Name) graph.ID { return wordID(mention.Named(n.Name, 0).Name) }

func wordID(w mention.Word) (id graph.ID) {
	binary.BigEndian.PutUint32(id[idBytes-4:], uint32(w))
	return id
}

// Users returns the processes with runs that may have read (Downstream) or written (Upstream) a name, in the weeks from
// one time through another.
func Users(s ingest.StateReader, id graph.ID, dir graph.Direction, from, through int64) (processes []graph.ID) {
	letter := byte(readerKeys)
	if dir == graph.Upstream {
		letter = writerKeys
	}
	for t := from / week * week; t <= through; t += week {
		prefix := lineageKey(t, letter, id)
		s.Scan(prefix, prefix+"\xff", func(key string, _ []byte) bool {
			var process graph.ID
			copy(process[:], key[len(prefix):])
			processes = append(processes, process)
			return true
		})
	}
	return graph.SortedSet(processes)
}

const (
	// dateMark takes the place of a date in the SQL of a shape.
	dateMark = "\x00"
	// minDate is the length of the shortest date, 202612.
	minDate = 6
)

// cutDates takes dates, times and other long numbers out of SQL. fillDates restores the text.
func cutDates(sql string) (template string, dates []string) {
	if strings.Contains(sql, dateMark) {
		return sql, nil
	}
	var b strings.Builder
	copied := 0
	for i := 0; i < len(sql); i++ {
		if sql[i] < '0' || sql[i] > '9' {
			continue
		}
		end := len(sql) - len(strings.TrimLeft(sql[i:], "0123456789-:/.T"))
		if end-i >= minDate {
			b.WriteString(sql[copied:i])
			b.WriteString(dateMark)
			dates, copied = append(dates, sql[i:end]), end
		}
		i = end
	}
	return b.String() + sql[copied:], dates
}

func fillDates(template string, dates []string) string {
	var b strings.Builder
	for _, date := range dates {
		before, after, found := strings.Cut(template, dateMark)
		if !found { // see redactShape
			break
		}
		b.WriteString(before + date)
		template = after
	}
	return b.String() + template
}

package export

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/atlas"
	"headwater/internal/testkit/statetest"
)

func entity(guid, typeName, name, status string, updated int, more string) string {
	return fmt.Sprintf(`{"guid": %q, "typeName": %q, "status": %q, "updateTime": %d, "attributes": {"qualifiedName": %q %s}}`,
		guid, typeName, status, updated, name, more)
}

func table(name, status string, updated int) string {
	column := entity(name+".x", "hive_column", "db."+name+".x@c", status, updated, `, "name": "x", "type": "int"`)
	return fmt.Sprintf(`{"entity": %s, "referredEntities": {"%s.x": %s}}`,
		entity(name, "hive_table", "db."+name+"@c", status, updated, `, "columns": [{"guid": "`+name+`.x"}]`), name, column)
}

func flow(typeName, from, to string) string {
	return fmt.Sprintf(`, "inputs": [{"guid": %q, "typeName": %q}], "outputs": [{"guid": %q, "typeName": %[2]q}]`, from, typeName, to)
}

// entries has references to later entries. Table b was deleted before its process was last touched, and an earlier a was deleted.
var entries = []string{
	`{"entity": ` + entity("l", "hive_column_lineage", "l", "ACTIVE", 1, flow("hive_column", "a.x", "b.x")+`, "query": {"guid": "p"}`) + `}`,
	`{"entity": ` + entity("p", "hive_process", "db.b@c:1", "ACTIVE", 90, flow("hive_table", "a", "b")) + `}`,
	`{"entity": ` + entity("q", "hive_process", "db.a@c:1", "DELETED", 10, flow("hive_table", "b", "a")) + `}`,
	table("a", "ACTIVE", 20), table("b", "DELETED", 50),
	`{"entity": ` + entity("old", "hive_table", "db.a@c", "DELETED", 30, "") + `}`,
}

var wanted = []string{"db.b at 50: DROP", "db.a at 20: ", "create db.b at 49: [{x [{hive://c db.a#x    false false false 0}]}]"}

func archive(t *testing.T, namesAndContents ...string) []byte {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for pair := range slices.Chunk(namesAndContents, 2) {
		w, err := z.Create(pair[0])
		if err != nil {
			t.Fatal(err)
		}
		_, _ = io.WriteString(w, pair[1])
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func exported(t *testing.T, more ...string) []byte {
	var list []string
	for i, e := range entries {
		list = append(list, fmt.Sprintf("%d.json", i), e)
	}
	return archive(t, append(list, more...)...)
}

// load returns the deltas of an archive as text, and its faults.
func load(t *testing.T, zipped []byte) (deltas []string, faults string) {
	t.Helper()
	decode, state := atlas.NewDecoder(atlas.Options{}), statetest.Map{}
	err := Read(t.Context(), bytes.NewReader(zipped), Receiver{
		Message: func(_ string, body []byte) error {
			for _, d := range decode(ingest.Message{Body: body, Received: time.Now()}).Resumed(state).Deltas {
				for _, w := range d.Content.Writes {
					if w.Lineage != nil {
						w.Lifecycle = fmt.Sprint(w.Lineage.Columns)
					}
					if d.Subject.Kind == graph.ProcessKind || d.Subject == w.Name {
						deltas = append(deltas, fmt.Sprintf("%s at %d: %s", d.Subject.Name, d.Time/1e6, w.Lifecycle))
					}
				}
			}
			return nil
		},
		Fault: func(reason string) error { faults += reason; return nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	return deltas, faults
}

func TestRead(t *testing.T) {
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	whole := exported(t, orderEntry, `["a", "b", "p"]`, "__MACOSX/._0.json", "\x00")
	damaged := bytes.Clone(whole)
	damaged[bytes.LastIndex(damaged, []byte(descriptorSignature))+4]++
	for name, c := range map[string]struct {
		zipped []byte
		want   []string
		fault  string
	}{
		"whole":         {whole, wanted, ""},
		"migration":     {archive(t, migrationEntry, "["+strings.Join(entries, ",")+", {}]"), wanted, ""},
		"damaged":       {damaged, wanted, "checksum is wrong"},
		"invalid_entry": {exported(t, "x.json", `{"entity": ]`), wanted, `entry "x.json" of the archive: it is not valid JSON`},
		"lacks_entity":  {exported(t, orderEntry, `["a", "z"]`), wanted, `lacks 1 of the entities`},
		"no_export":     {archive(t, "notes.txt", "hello"), nil, "no export of Atlas"},
		"lineage_without_process": {
			archive(t, "l.json", entries[0], "a.json", entries[3], "b.json", entries[4]),
			append(wanted[:2:2], "hive_column_lineage db.a#x -> db.b#x at 1: [{x [{hive://c db.a#x    false false false 0}]}]"), "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got, fault := load(t, c.zipped)
			if !slices.Equal(got, c.want) || !strings.Contains(fault, c.fault) || c.fault == "" && fault != "" {
				t.Errorf("got %q and the fault %q, want %q and %q", got, fault, c.want, c.fault)
			}
		})
	}
	t.Run("cut_anywhere", func(t *testing.T) {
		for end := 4; end < bytes.Index(whole, []byte(directorySignature)); end += 53 {
			if _, fault := load(t, whole[:end]); !strings.Contains(fault, "the archive is cut") {
				t.Errorf("after %d bytes, the fault is %q", end, fault)
			}
		}
	})
	t.Run("error_of_the_source", func(t *testing.T) {
		broken := errors.New("broken")
		if err := Read(t.Context(), io.MultiReader(bytes.NewReader(whole[:100]), iotest.ErrReader(broken)), Receiver{}); !errors.Is(err, broken) {
			t.Errorf("got %v", err)
		}
	})
	if left, err := os.ReadDir(temp); len(left) > 0 || err != nil {
		t.Errorf("the temporary folder has %v, %v", left, err)
	}
}

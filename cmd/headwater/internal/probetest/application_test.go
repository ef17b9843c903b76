// Package probetest runs headwater probe against a small application with a real database.
package probetest

import (
	"bytes"
	"cmp"
	"database/sql"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"headwater/internal/testkit/dbtest"
	"headwater/internal/testkit/servertest"
)

func TestMain(m *testing.M) {
	if url := os.Getenv("HEADWATER_PROBE_URL"); url != "" { // the tests that the proxy runs
		r, _ := http.NewRequest("GET", url+"/readers/1", nil)
		r.Header.Set("Cookie", "theme=dark; session="+secretCookie)
		http.DefaultClient.Do(r)
		return
	}
	servertest.Main(m)
}

// The secrets that are planted in rows, bodies, URLs, cookies and headers. Some are also keys.
const (
	secretLogin, secretEmail, secretName = "zqxlogin", "zqxmail@example.com", "Zqxfirst Zqxlast"
	secretStreet, secretHash             = "12 Zqxstreet Lane", "zqxhash9f8e7d"
	secretNote, secretKey, secretQuery   = "Ring zqxnote twice", "zqxkey", "zqxquery"
	secretCookie, secretToken            = "zqxcookie", "zqxtoken"
	secretPassword                       = "zqxpassword"
)

var secrets = []string{
	secretLogin, secretEmail, secretName, secretStreet, secretHash, secretNote, secretKey, secretQuery, secretCookie,
	secretToken, secretPassword,
}

// A library is an application whose ORM loads all columns. It writes a trace log.
type library struct {
	t   testing.TB
	db  *sql.DB
	url string
	// database is the URL for the probe, and server that of headwater.
	database, server string
	// showsStreet adds the street to the JSON of a reader.
	showsStreet bool

	mu   sync.Mutex
	uses map[string][]string
	har  []any
}

func newLibrary(t testing.TB, engine string) *library {
	l := &library{t: t, uses: map[string][]string{}, server: servertest.Serve(t)}
	if engine == "postgres" {
		s := dbtest.StartPostgres(t)
		dbtest.Execute(t, s.Postgres("postgres"), "create database lib_test", "create database other",
			"create user reader password '"+secretPassword+"' in role pg_read_all_data")
		l.db, l.database = s.Postgres("lib_test"), "postgres://reader:"+secretPassword+"@127.0.0.1:"+s.Port+"/lib_test"
	} else {
		s, db := dbtest.StartMariaDB(t)
		db.SetMaxOpenConns(1)
		dbtest.Execute(t, db, "create database lib_test", "use lib_test",
			"create user reader identified by '"+secretPassword+"'", "grant select on lib_test.* to reader")
		l.db, l.database = db, "mysql://reader:"+secretPassword+"@127.0.0.1:"+s.Port+"/lib_test"
	}
	dbtest.Execute(t, l.db,
		"create table readers (id int primary key, login text, email text, name text, street text, "+
			"hash text, born date)",
		"create table parcels (street text, note text)")
	l.seed()

	mux := http.NewServeMux()
	mux.HandleFunc("GET /readers/{id}", l.showReader)
	mux.HandleFunc("GET /readers", l.listReaders)
	mux.HandleFunc("GET /readers.csv", l.exportReaders)
	mux.HandleFunc("POST /parcels", l.sendParcel)
	application := httptest.NewServer(mux)
	t.Cleanup(application.Close)
	l.url = application.URL
	return l
}

func (l *library) seed() {
	dbtest.Execute(l.t, l.db, "delete from readers", "delete from parcels", fmt.Sprintf(`insert into readers values
		(1, '%s', '%s', '%s', '%s', '%s', '1990-03-05'),
		(2, 'bobby', 'bob@example.com', 'Bob O''Neil', '3 Oak Road', 'k2m9x7q1a8f3', '1985-11-23')`,
		secretLogin, secretEmail, secretName, secretStreet, secretHash))
}

type reader struct{ id, login, email, name, street, hash, born string }

func (l *library) trace(r *http.Request, statement string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.uses[r.Pattern]) < 10 {
		l.uses[r.Pattern] = append(l.uses[r.Pattern], statement)
	}
}

// load returns some readers, beginning with an ID.
func (l *library) load(r *http.Request, id string, n int) (readers []reader) {
	statement := fmt.Sprintf("select id, login, email, name, street, hash, born from readers where id >= %s "+
		"order by id limit %d", cmp.Or(id, "0"), n)
	l.trace(r, statement)
	rows, err := l.db.Query(statement)
	if err != nil {
		panic(err)
	}
	defer rows.Close()
	for rows.Next() {
		var x reader
		rows.Scan(&x.id, &x.login, &x.email, &x.name, &x.street, &x.hash, &x.born)
		readers = append(readers, x)
	}
	return readers
}

func (l *library) showReader(w http.ResponseWriter, r *http.Request) {
	x := l.load(r, r.PathValue("id"), 1)[0]
	fields := map[string]any{"id": x.id, "contact": map[string]string{secretCookie: x.email}, "born": x.born[:10]}
	if l.showsStreet {
		fields["street"] = x.street
	}
	json.NewEncoder(w).Encode(map[string]any{x.login: fields})
}

func (l *library) listReaders(w http.ResponseWriter, r *http.Request) {
	for _, x := range l.load(r, r.FormValue("from"), 50) {
		fmt.Fprintf(w, `<div id="%s"><p>%s</p></div>`, x.login, html.EscapeString(strings.ToUpper(x.name)))
	}
}

func (l *library) exportReaders(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/csv")
	fmt.Fprintln(w, "Number,E-mail")
	for _, x := range l.load(r, r.FormValue("from"), 50) {
		fmt.Fprintf(w, "%s,%s\n", x.id, x.email)
	}
}

func (l *library) sendParcel(w http.ResponseWriter, r *http.Request) {
	statement := fmt.Sprintf("insert into parcels (street, note) values ('%s', '%s')",
		l.load(r, r.FormValue("to"), 1)[0].street, r.FormValue("notes["+secretKey+"]"))
	l.trace(r, statement)
	dbtest.Execute(l.t, l.db, statement)
}

// request sends one, adds it to the HAR file, and returns the response.
func (l *library) request(method, path, form string) string {
	const formType = "application/x-www-form-urlencoded"
	r, _ := http.NewRequest(method, l.url+path, strings.NewReader(form))
	r.Header.Set("Content-Type", formType)
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		l.t.Fatal(err)
	}
	defer response.Body.Close()
	body, _ := io.ReadAll(response.Body)
	type object = map[string]any
	l.har = append(l.har, object{
		"request": object{"method": method, "url": l.url + path, "postData": object{"mimeType": formType, "text": form},
			"headers": []object{{"name": "Authorization", "value": "Bearer " + secretToken}},
			"cookies": []object{{"name": "session", "value": secretCookie}}},
		"response": object{"status": response.StatusCode,
			"content": object{"size": len(body), "mimeType": response.Header.Get("Content-Type"),
				"text": string(body)}},
	})
	return string(body)
}

// runTests makes the requests of the application's tests, and returns the responses by endpoint.
func (l *library) runTests() map[string]string {
	l.har = nil
	form := "to=1&kind=" + secretKey + "&notes[" + secretKey + "]=" + strings.ReplaceAll(secretNote, " ", "+")
	return map[string]string{
		"GET /readers/{id}": l.request("GET", "/readers/1", "") + l.request("GET", "/readers/2", ""),
		"GET /readers":      l.request("GET", "/readers?q="+secretQuery, ""),
		"GET /readers.csv":  l.request("GET", "/readers.csv", ""),
		"POST /parcels":     l.request("POST", "/parcels", form),
	}
}

// sendTraces sends the statements so far, as those of a version in an environment and with a database.
func (l *library) sendTraces(environment, database, version string) {
	scheme, _, _ := strings.Cut(l.database, ":")
	address := scheme + "://" + environment + "-db/" + database
	var lines []any
	for endpoint, statements := range l.uses {
		var uses []map[string]string
		for _, s := range statements {
			uses = append(uses, map[string]string{"sql": s, "database": address})
		}
		lines = append(lines, map[string]any{
			"application": "lib", "service": "desk", "environment": environment, "version": version,
			"request": endpoint, "uses": uses,
		})
	}
	body, _ := json.Marshal(lines)
	response, err := http.Post(l.server+"/api/v1/lineage/batch?wait=settled", "application/json", bytes.NewReader(body))
	if err != nil || response.StatusCode != http.StatusOK {
		l.t.Fatal(response, err)
	}
	response.Body.Close()
}

func (l *library) saveHAR() string {
	text, _ := json.Marshal(map[string]any{"log": map[string]any{"entries": l.har}})
	file := filepath.Join(l.t.TempDir(), "tests.har")
	if err := os.WriteFile(file, text, 0o600); err != nil {
		l.t.Fatal(err)
	}
	return file
}

// run runs a command against the server, and returns all that it has printed.
func (l *library) run(wantCode int, command string, args ...string) string {
	l.t.Helper()
	code, out, log := servertest.Run(l.t, append([]string{command, "--server", l.server}, args...)...)
	if code != wantCode {
		l.t.Fatalf("%s: exit code %d, want %d\n%s%s", command, code, wantCode, out, log)
	}
	return out + log
}

func (l *library) probe(wantCode int, args ...string) string {
	l.t.Helper()
	return l.run(wantCode, "probe", append([]string{"--wait", "0", "--database", l.database}, args...)...)
}

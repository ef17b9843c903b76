package querylog

import "testing"

func TestErrorsHaveNoValues(t *testing.T) {
	for _, c := range [][3]string{
		{"22012", `division by zero`, `division by zero`},
		{"42703", `column "fee" does not exist`, `column "fee" does not exist`},
		{"23505", `duplicate key value violates unique constraint "guests_pkey"`, `duplicate key value violates unique constraint "guests_pkey"`},
		{"22P02", `invalid input syntax for type integer: "ann@example.org"`, `invalid input syntax for type integer … (SQLSTATE 22P02)`},
		{"22003", `value "99999999999" is out of range for type integer`, `value … (SQLSTATE 22003)`},
		{"42601", `syntax error at or near "'ann'"`, `syntax error at or near … (SQLSTATE 42601)`},
		{"P0001", `no guest is called Ann`, `SQLSTATE P0001`},
		{"", `Ann`, ``},
	} {
		r := postgresRecord{Code: c[0], Message: c[1]}
		if got := r.errorWithoutValues(); got != c[2] {
			t.Errorf("%s: got %q, want %q", c[1], got, c[2])
		}
	}
}

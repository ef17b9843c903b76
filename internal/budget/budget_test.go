package budget

import (
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"strings"
	"testing"
)

// exceeded returns the limit in an error, or nil.
func exceeded(err error) *Limit {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Limit
	}
	return nil
}

func TestBudget(t *testing.T) {
	limits := Limits{Steps: &Limit{max: 10}, Depth: &Limit{max: 3}, Memory: &Limit{max: 100}, Value: &Limit{max: 60}, Output: &Limit{max: 5}}
	for name, c := range map[string]struct {
		run  func(b *Budget)
		want *Limit
	}{
		"all_of_it": {func(b *Budget) {
			b.Step(10)
			b.Enter(3)
			b.Leave(3)
			b.Enter(3)
			b.Allocate(60)
			b.Retain(40)
			b.Write(5)
		}, nil},
		"steps":            {func(b *Budget) { b.Step(10); b.Step(1) }, limits.Steps},
		"no_overflow":      {func(b *Budget) { b.Step(1); b.Step(math.MaxInt) }, limits.Steps},
		"no_refund":        {func(b *Budget) { b.Write(-9); b.Write(6) }, limits.Output},
		"one_value":        {func(b *Budget) { b.Allocate(Product(math.MaxInt, 2)) }, limits.Value},
		"all_values":       {func(b *Budget) { b.Allocate(60); b.Allocate(41) }, limits.Memory},
		"nested_has_steps": {func(b *Budget) { b.Step(10); inner := b.Nested(); inner.Step(10) }, nil},
		"nested_is_deep":   {func(b *Budget) { b.Enter(3); inner := b.Nested(); inner.Enter(1) }, limits.Depth},
	} {
		var err error
		func() {
			defer Catch(&err)
			c.run(&Budget{Limits: &limits})
		}()
		if exceeded(err) != c.want {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}

func TestCatchPassesOtherPanicsOn(t *testing.T) {
	defer func() {
		if fault := recover(); fault != "other" {
			t.Errorf("got %v", fault)
		}
	}()
	defer Catch(new(error))
	panic("other")
}

func TestJSON(t *testing.T) {
	objects, repeat := &Limit{max: 10_000}, strings.Repeat
	for name, c := range map[string]struct {
		text string
		want *Limit
	}{
		"as_many_as_allowed":  {"[" + repeat("{},", 9999) + "{}]", nil},
		"objects":             {"[" + repeat("{},", 10_000) + "{}]", objects},
		"nulls":               {"[" + repeat("null,", 10_000) + "0]", objects},
		"objects_as_members":  {"{" + repeat(`"a":{},`, 10_000) + `"b":0}`, objects},
		"values":              {"{" + repeat(`"":0,`, JSONValues.max) + `"b":0}`, JSONValues},
		"depth":               {repeat("[", 10_001), JSONDepth},
		"depth_after_closing": {repeat("]", 10_001) + repeat("[", 10_001), JSONDepth},
		"brackets_in_strings": {`["\"` + repeat("[{,", 10_000) + `"]`, nil},
	} {
		if err := JSONWith([]byte(c.text), objects); exceeded(err) != c.want {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
	items := "[" + repeat("0,", JSONObjects.max) + "0]"
	if outer, inner := JSONOutline([]byte(items), 1), JSONOutline([]byte("["+items+"]"), 1); exceeded(outer) != JSONObjects || inner != nil {
		t.Errorf("an outline gives %v for its own items, and %v for those below", outer, inner)
	}
}

func TestYAML(t *testing.T) {
	laughs := "a0: &a0 [x]\n"
	for i := range 9 {
		laughs += fmt.Sprintf("a%d: &a%[1]d [%s]\n", i+1, strings.Repeat(fmt.Sprintf("*a%d,", i), 9))
	}
	for name, c := range map[string]struct {
		text string
		want *Limit
	}{
		"aliases":      {"a: &a {b: c}\nd: {<<: *a}", nil},
		"invalid":      {"a: *b", nil},
		"laughs":       {laughs, YAMLValues},
		"long_aliased": {"a: &a " + strings.Repeat("x", 100_000) + "\nb: [" + strings.Repeat("*a,", 1000) + "]", YAMLText},
		"in_itself":    {"a: &a [*a]", ConfigDepth},
		"keys":         {strings.Repeat("a: b\n", 20_001), YAMLKeys},
		"marks":        {strings.Repeat(",", 2_000_001), YAMLMarks},
	} {
		if err := YAML(c.text); exceeded(err) != c.want || c.want == nil && err != nil {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}

func TestTokens(t *testing.T) {
	if n := Tokens("größe_1 += f(\t'a b')\n"); n != 10 {
		t.Errorf("got %d", n)
	}
}

func TestReader(t *testing.T) {
	limit := &Limit{max: 3}
	all, err := io.ReadAll(limit.Reader(strings.NewReader("abc")))
	if _, more := io.ReadAll(limit.Reader(strings.NewReader("abcd"))); string(all) != "abc" || err != nil || exceeded(more) != limit {
		t.Errorf("got %q and %v, and for a longer text %v", all, err, more)
	}
}

func TestDocumentationStatesEachLimit(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/input-limits.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range All() {
		if !strings.Contains(string(page), "| "+l.String()+" |") {
			t.Errorf("docs/reference/input-limits.md lacks %q", l)
		}
	}
}

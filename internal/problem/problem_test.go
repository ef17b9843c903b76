package problem

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

func TestCauses(t *testing.T) {
	for v, want := range map[Value]string{
		AtLine.New(3, About.New("EXECUTE", DynamicStatement.New())):        "RUNTIME_VALUE",
		TemplateNeeds.New(NeedPackage.New("dates", "dbt deps")):            "MISSING_PACKAGE",
		TemplateFailed.New(fmt.Errorf("at: %w!", IncludeMissing.New("a"))): "MISSING_FILE",
		VariableInName.New("{{ db }}", "{{ db }}.t"):                       "MISSING_VALUE",
		VariableInName.New("${?}", "${?}.t"):                               "RUNTIME_VALUE",
		AtLine.New(7, FileToUnknownClient.New("a.sql", "frob")):            "OTHER",
	} {
		// Release 0.5.0 stored only the sentence, which must have the same cause and key.
		got, stored := v.Cause(), Text(v.Key()).Cause()
		if got.Kind != want || stored.Kind != want || got.Key != stored.Key {
			t.Errorf("%q has the cause %+v, and as text %+v, want %s", v, got, stored, want)
		}
	}
}

func TestArgumentsDecideNothing(t *testing.T) {
	v := OfItem.New("chart", "missing orders from another system", QuestionEmpty.New())
	if v.Cause().Kind != "OTHER" || v.Has(OtherSystem) {
		t.Errorf("the title in %q gives it the cause %s, or a trait", v, v.Cause().Kind)
	}
}

func TestJSON(t *testing.T) {
	const nested = `{"code":"AT_LINE","args":["3",{"code":"SCRIPT_MISSING","args":["1:a"]}]}`
	v := AtLine.New(3, ScriptMissing.New("1:a"))
	if b, err := json.Marshal(v); string(b) != nested {
		t.Errorf("got %s, %v", b, err)
	}
	deep := strings.Repeat(`{"code":"FAILED","args":[`, maxDepth+1) + `"a"` + strings.Repeat("]}", maxDepth+1)
	for text, want := range map[string]Value{
		nested: v, deep: {}, `null`: {}, `"a"`: {}, `{"code":"OF_A_LATER_RELEASE"}`: {}, `{"code":"NEED_PACKAGE"}`: {},
		`{"code":"FAILED","args":[1]}`: {},
	} {
		var got Value
		if err := json.Unmarshal([]byte(text), &got); err != nil || got != want {
			t.Errorf("%s is %q, %v", text, got, err)
		}
	}
}

func TestEditReachesTheArguments(t *testing.T) {
	v := AtLine.New(1, About.New("password", "hunter2"))
	for _, secret := range []string{"hunter2", ": hunter2"} {
		for _, v := range []Value{v, v.Worded("another wording")} {
			got := v.Edit(strings.NewReplacer(secret, "?").Replace)
			if strings.Contains(got.text+got.args, "hunter2") || !got.HasCode(About) {
				t.Errorf("without %q, it is %#v", secret, got)
			}
		}
	}
}

func TestShortenedKeepsTheKey(t *testing.T) {
	v := ScriptMissing.New(strings.Repeat("é", 600))
	stored := v.Shortened(500)
	if len(stored.args) > 600 || stored.ShortKey() != v.ShortKey() || Text(v.ShortKey()).ShortKey() != v.ShortKey() {
		t.Errorf("got %#v", stored)
	}
}

func TestListsAndTagsMayLackCodes(t *testing.T) {
	v := FileBinary.New()
	if got := Zip(Append([]string{"mine"}, nil, v)); len(got) != 2 || got[0] != Text("mine") || got[1] != v {
		t.Errorf("got %#v", got)
	}
	facet, _ := json.Marshal(Tagged{v.String(), v})
	if OfTag(v.String(), facet) != v || OfTag("mine", facet) != Text("mine") || OfTag("mine", nil) != Text("mine") {
		t.Error("a facet must count exactly for the tag that it was written for")
	}
}

func TestUnsetDbtVariableIsAMissingValue(t *testing.T) {
	why := TemplateNeeds.New(NeedDbtVariable.New("region_name"))
	if kind := why.Cause().Kind; kind != "MISSING_VALUE" || why.Variable() != "region_name" {
		t.Errorf("%q has the cause %s and the variable %q", why, kind, why.Variable())
	}
}

package dbt

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"
)

var (
	// parseError matches the end of an error about the syntax of a template.
	parseError = regexp.MustCompile(`([^:\n]+) \(Line: (\d+) Col: \d+, near (.*)\)\s*$`)
	// errorLine matches the line of a statement that failed. The first in an error is that of the outermost template.
	errorLine = regexp.MustCompile(`at line ([1-9]\d*)`)
	// engineWords matches the engine's dumps of its own syntax trees and values.
	engineWords = regexp.MustCompile(`<Token|&\{|call\(\[|map\[|ControlStructure|0x[0-9a-f]{6}|\b(nodes|exec|reflect)\.`)
)

// plainReasons has sentences for the engine's usual errors.
var plainReasons = []struct {
	engine *regexp.Regexp
	plain  string
}{
	{regexp.MustCompile(`(filter|test) '(\w+)' not found`), "the $1 $2 is not known"},
	{regexp.MustCompile(`unknown method '(\w+)'`), "the method $1 is not known for that value"},
	{regexp.MustCompile(`Unable to parse controlStructure "\w+": ([^:]+)$`), "$1"},
	{regexp.MustCompile(`Unable to evaluate ([\w.]+): Can't use Getitem on None`), "$1 has no value"},
	{regexp.MustCompile(`(\w+) is not callable`), "$1 is no macro or function that is known"},
}

// cause says in plain words why the template engine has failed. Its errors repeat the template, and end with the reason.
func cause(err error) error {
	const longest = 4096 // an error may quote a whole value
	whole := err.Error()
	text := withoutInstrumentation(lineMark.ReplaceAllString(strings.ToValidUTF8(whole[max(0, len(whole)-longest):], ""), ""))
	if m := parseError.FindStringSubmatch(text); m != nil {
		return fmt.Errorf("line %s: %s near %s", m[2], strings.TrimSpace(m[1]), m[3])
	}
	if m := errorLine.FindStringSubmatch(whole[:min(len(whole), longest)]); m != nil {
		return fmt.Errorf("line %s: %s", m[1], plainReason(text))
	}
	return errors.New(plainReason(text))
}

func plainReason(text string) string {
	for _, r := range plainReasons {
		if at := r.engine.FindStringSubmatchIndex(text); at != nil {
			return string(r.engine.ExpandString(nil, r.plain, text, at))
		}
	}
	parts := strings.Split(text, ": ")
	for first := max(0, len(parts)-2); first < len(parts); first++ {
		if reason := strings.Join(parts[first:], ": "); !engineWords.MatchString(reason) {
			return strings.Join(strings.Fields(reason), " ")
		}
	}
	return "an expression can't be evaluated"
}

// wrongYAMLType matches the decoder's error for a value of the wrong kind, with that kind and the Go type that it wanted.
var wrongYAMLType = regexp.MustCompile(`(?s)^(line \d+): cannot unmarshal !!(\w+)(?: \x60.*\x60)? into (.*)`)

// plainYAMLError returns an error of the YAML decoder in one line, without the names of Go's types. It returns nil for nil.
func plainYAMLError(err error) error {
	if err == nil {
		return nil
	}
	wrong, ok := errors.AsType[*yaml.TypeError](err)
	if !ok || len(wrong.Errors) == 0 {
		return errors.New("the YAML is broken: " + strings.TrimPrefix(err.Error(), "yaml: "))
	}
	reason := wrong.Errors[0]
	if m := wrongYAMLType.FindStringSubmatch(reason); m != nil {
		found, wanted := cmp.Or(map[string]string{"seq": "a list", "map": "a mapping"}[m[2]], "a single value"), "a mapping"
		switch {
		case strings.HasPrefix(m[3], "[]"):
			wanted = "a list"
		case !strings.ContainsAny(m[3], ".[{"):
			wanted = "a single value"
		}
		reason = fmt.Sprintf("%s has %s where %s is expected", m[1], found, wanted)
	}
	if more := len(wrong.Errors) - 1; more > 0 {
		reason += fmt.Sprintf(" (and %d more)", more)
	}
	return errors.New("the YAML is not what dbt expects: " + strings.Join(strings.Fields(reason), " "))
}

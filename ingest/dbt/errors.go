package dbt

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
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

package program

import (
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/internal/problem"
)

func init() {
	register(library{
		words: "psql beeline spark-submit",
		calls: map[string]func(*reader, eval.Args) eval.Value{
			"os.system os.popen subprocess.run subprocess.call subprocess.check_call subprocess.check_output subprocess.Popen": func(r *reader, a eval.Args) eval.Value {
				r.shell(a.Get(0, "args"), nil)
				return r.m.Derived()
			},
			"exec": func(r *reader, _ eval.Args) eval.Value {
				r.problem(problem.ExecSkipped.New())
				return nil
			},
		},
	})
}

// shell adds a command that is a line for a shell, or a list of words.
func (r *reader) shell(command eval.Value, variables map[string]string) {
	text := r.text(command)
	if _, isList := command.(*eval.List); isList {
		words := r.texts(command)
		for i, word := range words {
			word = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "`", "\\`", "${", "${", "$", `\$`).Replace(word)
			words[i] = `"` + strings.Replace(word, "${executable}", "python", 1) + `"`
		}
		text = strings.Join(words, " ")
	}
	if text != "" && variable.FindString(text) != text {
		r.command(Command{Text: text, Variables: variables})
	}
}

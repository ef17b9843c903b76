package program

import (
	"cmp"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"strings"

	"headwater/ingest/internal/program/syntax"
	"headwater/internal/budget"
)

// A notebook is one program. A cell that is not in its language is a call of a function named after its magic: %sql.

const databricksHeader = " Databricks notebook source"

// isNotebook reports whether a file is one of Jupyter, or the source of one of Databricks. One with only SQL is a file of SQL.
func isNotebook(file, text string) bool {
	switch extension := path.Ext(file); {
	case extension == ".ipynb":
		return true
	case !hasDatabricksHeader(text):
		return false
	case extension == ".sql":
		return otherCell.MatchString(text)
	default:
		return extension == ".py" || extension == ".scala"
	}
}

func hasDatabricksHeader(text string) bool {
	first, _, _ := strings.Cut(text, "\n")
	return strings.HasSuffix(strings.TrimSpace(first), databricksHeader)
}

// IsNotebookOfSQL reports whether a file is a notebook of Databricks that has only SQL, and so is no program.
func IsNotebookOfSQL(file, text string) bool {
	return hasDatabricksHeader(text) && Kind(file, text) == ""
}

// otherCell matches the start of a cell that makes a notebook of SQL a program. Some exports lose the word MAGIC.
var otherCell = regexp.MustCompile(`MAGIC %(py|run)|(?m:^ %(py|python|run|sql|md)\b)`)

// A cell is one with code. line is that of the file with its first line.
type cell struct {
	text string
	line int
}

// parseNotebook returns the program of a notebook, and all its code.
func parseNotebook(file, text string) (*syntax.File, string, error) {
	cells, language := databricksCells(text), strings.TrimPrefix(path.Ext(file), ".")
	if language == "ipynb" {
		var err error
		if cells, language, err = jupyterCells(text); err != nil {
			return nil, "", fmt.Errorf("is not valid JSON: %w", err)
		}
	}
	all := &syntax.File{Body: &syntax.Block{}}
	if language == "scala" {
		all.Language = syntax.Scala
	}
	var code strings.Builder
	for _, c := range cells {
		code.WriteString(c.text + "\n")
		if err := budget.ProgramText.Check(code.Len()); err != nil {
			return nil, "", err
		}
		if err := addCell(all, c, cmp.Or(language, "python")); err != nil {
			return nil, "", err
		}
	}
	return all, code.String(), nil
}

var (
	cellBreak = regexp.MustCompile(`(?m)^(#|//|--) COMMAND -{4,}[ \t]*$`)
	// magicPrefix matches what makes a comment of a line in another language, and the lines that describe a cell.
	magicPrefix = regexp.MustCompile(`(?m)^(#|//|--) (MAGIC ?|DBTITLE .*|Databricks notebook source)`)
)

func databricksCells(text string) (cells []cell) {
	line := 1
	for _, part := range cellBreak.Split(text, -1) {
		cells = append(cells, cell{magicPrefix.ReplaceAllString(part, ""), line})
		line += strings.Count(part, "\n")
	}
	return cells
}

// jupyterCells returns the cells with code, and the language of the notebook. Jupyter saves each line of a cell on a line of the file.
func jupyterCells(text string) (cells []cell, language string, err error) {
	in := jsontext.NewDecoder(strings.NewReader(text), jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	var source strings.Builder
	current, isCode, line, counted := cell{}, false, 1, 0
	for {
		token, err := in.ReadToken()
		if errors.Is(err, io.EOF) {
			return cells, language, nil
		} else if err != nil {
			return nil, "", err
		}
		const cellDepth = 3 // in the document, the list and the cell
		kind, members := in.StackIndex(in.StackDepth())
		if token.Kind() == '}' && in.StackDepth() == cellDepth-1 {
			current.text = source.String()
			if isCode {
				cells = append(cells, current)
			}
			current, isCode = cell{}, false
			source.Reset()
		}
		if token.Kind() != '"' || in.StackDepth() == 0 || in.StackDepth() > cellDepth+1 || kind == '{' && members%2 == 1 {
			continue
		}
		switch at := strings.Split(string(in.StackPointer()), "/"); {
		case at[1] == "metadata" && (at[len(at)-1] == "language" || strings.Join(at[2:], "/") == "language_info/name"):
			if language != "sql" {
				language = strings.ToLower(token.String())
			}
		case at[1] != "cells" || len(at) <= cellDepth:
		case at[cellDepth] == "cell_type":
			isCode = token.String() == "code"
		case at[cellDepth] == "source":
			source.WriteString(token.String())
			offset := int(in.InputOffset())
			line, counted = line+strings.Count(text[counted:offset], "\n"), offset
			current.line = cmp.Or(current.line, line)
		}
	}
}

var (
	// cellMagic matches the one with which a cell begins, with the rest of its line.
	cellMagic = regexp.MustCompile(`^(?:\s|#.*\n)*(%%?)([\w-]+)[ \t]*(.*)`)
	// lineMagic matches a line with one, or with a command of the shell. Its result may be assigned.
	lineMagic = regexp.MustCompile(`(?m)^([ \t]*(?:\w+ *= *)?)(?:%([a-z]\w+)\b|(!)[^=\n])(.*(?:\\\n.*)*)`)
	// automagic matches the start of a cell with a magic that IPython also runs without its percent sign.
	automagic = regexp.MustCompile(`^((?:\s|#.*\n)*)((?:pip|conda|cd|ls|run|load_ext|matplotlib)[ \t]+(?:[\w~]|--|\.*/))`)
	// helpLine matches one that asks IPython about a name.
	helpLine = regexp.MustCompile(`(?m)^(\?{1,2}[\w.]+|[\w.]+\?{1,2})[ \t]*$`)
	// wholeCell has the magics of Databricks that take their whole cell, although they have one percent sign.
	wholeCell = regexp.MustCompile(`^(sql|py|python|scala|r|md|md-sandbox|sh|fs|run|pip|skip)$`)
	// wrapping has those of Jupyter after which the code of the notebook follows.
	wrapping = regexp.MustCompile(`^(time|timeit|capture|pyspark|spark|py|python|python3)$`)
)

// addCell adds a cell to the program of a notebook in some language.
func addCell(all *syntax.File, c cell, language string) error {
	magic, arguments := language, ""
	if language == "py" || language == "python" {
		c.text = automagic.ReplaceAllString(c.text, "$1%$2")
	}
	m := cellMagic.FindStringSubmatch(c.text)
	isLine := m != nil && (isLineOfSQL(m, c.text) || all.Language == syntax.Python && isLineOfPython(m, c.text, language))
	if m != nil && (m[1] == "%%" || wholeCell.MatchString(m[2]) && !isLine) {
		magic, c.line, c.text = m[2], c.line+strings.Count(m[0], "\n"), c.text[len(m[0]):]
		if m[1] == "%%" {
			arguments = m[3]
		} else {
			c.text = m[3] + c.text
		}
	}
	at := syntax.At(c.line)
	if isPython := wrapping.MatchString(magic); isPython != (all.Language == syntax.Python) || !isPython && magic != "scala" {
		text := &syntax.String{At: at, Last: c.line + strings.Count(c.text, "\n"), Text: c.text}
		args := []syntax.Arg{{X: &syntax.Const{At: at, Value: magic}}, {X: text}, {X: &syntax.Const{At: at, Value: arguments}}}
		all.Body.List = append(all.Body.List, &syntax.Call{At: at, Callee: &syntax.Name{At: at, ID: magicFunction}, Args: args})
		return nil
	}
	if all.Language == syntax.Python {
		c.text = helpLine.ReplaceAllString(c.text, "")
		c.text = lineMagic.ReplaceAllStringFunc(c.text, func(line string) string {
			m := lineMagic.FindStringSubmatch(line)
			name, text := cmp.Or(m[2], "sh"), line[len(m[1])+1+len(m[2]):]
			if name == "time" {
				return m[1] + strings.TrimSpace(text)
			}
			return fmt.Sprintf("%s%s(%q, %q, ''%s)", m[1], magicFunction, name, strings.ReplaceAll(text, "\\\n", " "), strings.Repeat("\n", strings.Count(line, "\n")))
		})
	}
	f, err := syntax.ParseAt(all.Language, c.text, c.line)
	if err != nil {
		return err
	}

	// People go on after a cell that has failed.
	all.Bad, all.Body.List = append(all.Bad, f.Bad...), append(all.Body.List, &syntax.Try{At: at, Body: f.Body, Handlers: []syntax.Node{&syntax.Block{}}})
	return nil
}

// isLineOfSQL reports whether %sql takes only its line, as in Jupyter: it has a URL, or another magic follows.
func isLineOfSQL(match []string, text string) bool {
	return match[2] == "sql" && match[3] != "" && (strings.Contains(match[3], "://") || match[3][0] == '$' || strings.Contains(text[len(match[0]):], "\n%"))
}

// isLineOfPython reports whether Python may follow a magic. The widgets that %run sets may be on further lines.
func isLineOfPython(match []string, text, language string) bool {
	hasWidgets := strings.HasPrefix(strings.TrimSpace(text[len(match[0]):]), "$")
	isWholeRun := match[2] == "run" && match[3] != "" && !hasWidgets
	return match[2] == "pip" || isWholeRun && language != "sql"
}

// Code returns that of a program without its documentation, on the lines that it has. It returns the text of another file as it is.
func Code(file, text string) string {
	if Kind(file, text) == "" {
		return text
	}
	var code strings.Builder
	closing, last := "", ":" // last is the previous line with code
	for line := range strings.Lines(cellsOf(file, text)) {
		rest := strings.TrimSpace(line)
		opening := rest[:min(len(rest), 3)]
		switch {
		case closing != "":
		case strings.HasPrefix(rest, "/*"):
			closing = "*/"
		case (opening == `"""` || opening == "'''") && strings.HasSuffix(last, ":") && !strings.HasSuffix(last, `":`):
			closing, rest = opening, rest[len(opening):]
		default:
			code.WriteString(line)
			if rest != "" && rest[0] != '#' {
				last = rest
			}
			continue
		}
		code.WriteString("\n")
		if strings.Contains(rest, closing) {
			closing, last = "", ""
		}
	}
	return code.String()
}

// cellsOf returns the code in a notebook without its prose and its outputs, or the text of another program.
func cellsOf(file, text string) string {
	if !isNotebook(file, text) {
		return text
	}
	cells := databricksCells(text)
	if path.Ext(file) == ".ipynb" {
		cells, _, _ = jupyterCells(text)
	}
	var code strings.Builder
	line := 1
	for _, c := range cells {
		if m := cellMagic.FindStringSubmatch(c.text); m == nil || !strings.HasPrefix(m[2], "md") {
			code.WriteString(strings.Repeat("\n", max(0, c.line-line)) + c.text + " ")
			line = max(line, c.line) + strings.Count(c.text, "\n")
		}
	}
	return code.String()
}

package scan

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/dashboard/tool"
	"headwater/ingest/internal/sqlsearch"
	"headwater/ingest/task/parser"
	"headwater/internal/usertext"
)

func hasExtension(file string, extensions ...string) bool {
	return slices.Contains(extensions, strings.ToLower(path.Ext(file)))
}

// undoing matches the names of migrations that take others back.
var undoing = regexp.MustCompile(`(?i)(^|[./])down\.sql$|(^|/)U[0-9._]+__[^/]*$`)

// undoSection matches the part of a migration that takes it back, in the notations of goose, sql-migrate, dbmate and MyBatis.
var undoSection = regexp.MustCompile(`(?ims)^--\s*(\+goose\s+down|\+migrate\s+down|migrate:down|//\s*@undo)\b.*`)

var (
	// atSchema matches a table whose schema is a parameter, as in FROM @cdm.person. With a parenthesis it is a method of a variable.
	atSchema = regexp.MustCompile(`(?i)\b((?:from|join|into|update|table|view|exists|using)\s+)@(\w+(?:\.@\w+)?)(\.\w+)(\s*\(\s*'|/)?`)
	// atName matches the end of that, and is much faster.
	atName = regexp.MustCompile(`@\w+\.\w`)
	// cliVariable matches a variable of the Snowflake CLI or of SnowSQL.
	cliVariable = regexp.MustCompile(`<% *(?:ctx\.env\.)?(\w+) *%>|&\{(\w+)\}`)
	// stageWords match SQL of Snowflake, in which @db.name is a stage. The word alone may be a schema or a column.
	stageWords = regexp.MustCompile(`(?i)\b(copy\s+into|(create|replace|temp|temporary|alter|drop|on)\s+stage\s+[\w"]|file_format\b)|\$1\b`)
)

// withSchemaVariables writes the parameters for schemas as other variables are, so that they can get values.
func withSchemaVariables(text string) string {
	// An extension of PostgreSQL creates its own objects without a schema, or with this one.
	text = strings.ReplaceAll(text, "@extschema@.", "")
	if strings.Contains(text, "<%") || strings.Contains(text, "&{") {
		text = cliVariable.ReplaceAllString(text, "$${$1$2}")
	}
	if !strings.Contains(text, "@") || !atName.MatchString(text) || stageWords.MatchString(text) {
		return text
	}
	return atSchema.ReplaceAllStringFunc(text, func(match string) string {
		if m := atSchema.FindStringSubmatch(match); m[4] == "" {
			return m[1] + "${" + strings.Replace(m[2], ".@", "}.${", 1) + "}" + m[3]
		}
		return match
	})
}

// IsSQL reports whether the name of a file is that of a script of SQL that counts.
func IsSQL(file string) bool {
	isScript := hasExtension(file, ".sql", ".hql", ".hive", ".hiveql", ".ddl", ".psql", ".pgsql", ".bqsql", ".tsql")
	return (isScript || hasExtension(file, plsqlExtensions...)) && !undoing.MatchString(file)
}

// plsqlExtensions are those that only Oracle's tools use. Files with others, such as .prc and .pls, are recognized by their content.
var plsqlExtensions = []string{".pks", ".pkb", ".plsql", ".tpb"}

// IsProgram reports whether a file is a program or a template of a kind that often has SQL in it.
func IsProgram(file string) bool {
	return hasExtension(file, ".py", ".scala", ".j2", ".jinja", ".sqlx", ".bteq")
}

// MayMatter reports whether a file has to be opened to tell what it is.
func MayMatter(file string) bool {
	return !isPackagedWorkbook(file) && !hasExtension(file, ".java", ".class", ".jar", ".go", ".rs", ".c", ".h", ".cpp", ".js", ".jsx", ".ts", ".tsx", ".vue", ".css",
		".html", ".xml", ".md", ".rst", ".ipynb", ".lock", ".log", ".map", ".svg", ".png", ".jpg", ".jpeg", ".gif", ".ico", ".pdf",
		".doc", ".docx", ".xls", ".xlsx", ".ppt", ".pptx", ".zip", ".gz", ".tgz", ".parquet", ".orc", ".woff", ".woff2", ".ttf", ".pyc")
}

// IsExpected reports whether the name of a file promises something that is read. If it can't be, that is a problem.
func IsExpected(file string) bool {
	return IsSQL(file) || tool.OfFile(file) != "" || hasExtension(file, ".sh", ".bash", ".ksh", ".q", ".json", ".ndjson", ".jsonl", ".yml", ".yaml", ".conf",
		".properties", ".flow", ".job")
}

var (
	// writingSQL matches the beginning of a statement within a program that changes a table, and readingSQL that of a query.
	writingSQL = sqlsearch.MustCompile("insert merge create alter drop",
		`(insert\s+(into|overwrite)|merge\s+into|(create|alter|drop)\s+(\w+\s+){0,3}(table|view))\s`)
	readingSQL = regexp.MustCompile(`(?i)(?m:^|["'])\s*select\s[^;]*\sfrom\s`)
	// selectFrom matches wherever readingSQL does, and is much faster.
	selectFrom = sqlsearch.MustCompile("select", `select\s[^;]*\sfrom\s`)
	// leadingSQL matches a text that begins with a statement.
	leadingSQL = regexp.MustCompile(`(?i)\A(\s|--.*|/\*(?s:.*?)\*/|(begin|start)(\s+transaction)?\s*;|` +
		`(use|set|add\s+jar|(create|drop)\s+(database|schema|temporary\s+function))\s[^;]*;)*` +
		`(insert\s+(into|overwrite)|merge\s+into|load\s+data|(create|drop)\s+(\w+\s+){0,3}(table|view)|with\s+\w+\s+as)\b`)
	// leadingRoutine matches a text that begins with the definition of a routine or a synonym, after the settings that tools write.
	leadingRoutine = regexp.MustCompile(`(?i)\A(\s|--.*|/\*(?s:.*?)\*/|(set|use|prompt|rem)\s.*|go\b)*create\s+(or\s+(replace|alter)\s+)?` +
		`((non)?editionable\s+|public\s+)?(proc|procedure|function|package|trigger|synonym|type\s+body)\s`)
)

// HasSQL reports whether a program has statements in it.
func HasSQL(text string) bool {
	return writingSQL.MatchString(text) || selectFrom.MatchString(text) && readingSQL.MatchString(text)
}

// The kinds of files. Package parser recognizes further types of tasks.
const (
	sqlKind      = "sql"
	shellKind    = "shell"
	metadataKind = "metadata"
	// documentKind is that of a YAML or JSON file that a rule describes.
	documentKind = "yaml"
)

// recognize returns the kind of a file, or an empty string.
func recognize(file, text string) string {
	const head = 4096
	switch {
	case tool.OfFile(file) != "":
		return workbookKind
	case IsSQL(file) || isTemplateOfSQL(file):
		return sqlKind
	case undoing.MatchString(file) || IsProgram(file):
		return ""
	case isContract(file, text):
		return contractKind
	case isMetadata(file, text):
		return metadataKind
	}
	if kind := parser.Recognize(file, text); kind != "" {
		return kind
	}
	if tool.Recognize(file, text) != "" {
		return exportKind
	}
	if start := text[:min(len(text), head)]; leadingSQL.MatchString(start) || leadingRoutine.MatchString(start) {
		return sqlKind
	}
	return ""
}

var (
	// proseOrLetter matches a comment, a literal with what may make it a description, or a character beyond ASCII.
	proseOrLetter = regexp.MustCompile(`--.*|/\*(?s:.*?)\*/|(?i:\b(?:comment|description|is)[\s=]*)?'[^']*'|[^\x00-\x7f]`)
	beyondASCII   = regexp.MustCompile(`[^\x00-\x7f]`)
)

// dependsOnEncoding reports whether SQL has a name or a description that another code page would spell differently.
func dependsOnEncoding(text string) bool {
	for {
		at := proseOrLetter.FindStringIndex(text)
		if at == nil {
			return false
		}
		part := text[at[0]:at[1]]
		if strings.IndexByte("-/'", part[0]) < 0 && beyondASCII.MatchString(part) {
			return true
		}
		text = text[at[1]:]
	}
}

var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// decode returns a text in UTF-8 with the line breaks of Unix. encoding is the setting for its file, if any.
func decode(b []byte, encoding string) (text string, guessed usertext.Guess) {
	text, guessed = usertext.Text(b, encoding)
	return lineBreaks.Replace(text), guessed
}

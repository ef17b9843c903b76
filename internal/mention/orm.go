package mention

// This file finds the tables of classes that an ORM maps by their names.

import (
	"regexp"
	"strings"
)

// mappedClasses match the definitions of such classes, in a text that has the cue. Each group is the name of a class,
// or of its table.
var mappedClasses = []struct {
	cue     string
	pattern *regexp.Regexp
}{
	// JPA, TypeORM
	{"@Entity", regexp.MustCompile(`(?s)@Entity\b.{0,1000}?\bclass\s+(\w+)`)},
	{"@Entity", regexp.MustCompile(`@(?:Entity\(|(?:Entity|\w*Table)\([^)]*?\bname\s*[=:])\s*["'](\w+)`)},
	// Rails
	{"Record", regexp.MustCompile(`class\s+([\w:]+)\s*<\s*(?:ApplicationRecord|ActiveRecord::Base)`)},
	// Eloquent, Sequelize
	{"extends", regexp.MustCompile(`class\s+(\w+)\s+extends\s+(?:Model|Authenticatable)\b`)},
	// GORM
	{"gorm", regexp.MustCompile(`type\s+(\w+)\s+struct\s*\{[^}]*\bgorm[.:]`)},
	// Entity Framework
	{"DbSet<", regexp.MustCompile(`DbSet<(\w+)>\??\s+(\w+)`)},
	// Prisma
	{"@id", regexp.MustCompile(`(?m)^model\s+(\w+)\s*\{|@@map\(\s*"(\w+)`)},
	// Flask-SQLAlchemy, Peewee, SQLModel
	{"Model", regexp.MustCompile(`class\s+(\w+)\([^)]*(?:\b(?:db|peewee)\.Model\b|\btable\s*=\s*True)`)},
}

var wordBoundary = regexp.MustCompile(`([a-z\d])([A-Z])`)

// prefixSetting matches the prefix of all tables in the settings of Rails, GORM, TypeORM and Laravel.
var prefixSetting = regexp.MustCompile(
	`(?:table_name_prefix|TablePrefix|entityPrefix|'prefix')\s*(?:=>|[=:])?\s*(?:env\('\w+',\s*)?["'](\w+_)["']`)

// TablePrefixes returns those that a file may set for an ORM.
func TablePrefixes(text string) (prefixes []string) {
	if !strings.Contains(text, "refix") {
		return nil
	}
	for _, m := range prefixSetting.FindAllStringSubmatch(text, maxTables) {
		prefixes = append(prefixes, m[1])
	}
	return prefixes
}

// A MappedName is one that the table of a class may have, apart from a prefix.
type MappedName struct {
	name string
	line int32
}

// WithPrefix returns the tables that have some names after a prefix, which may be empty. None is sure.
func WithPrefix(prefix string, names []MappedName) (tables []Table) {
	for _, n := range names {
		tables = append(tables, Table{Name: Hash(prefix + n.name), Use: Reads | Writes, Line: n.line})
	}
	return tables
}

// MappedNames returns those of the mapped classes in a program. Settings decide whether an ORM separates words and
// takes the plural, so each class has several.
func MappedNames(text string) (names []MappedName) {
	for _, orm := range mappedClasses {
		if !strings.Contains(text, orm.cue) {
			continue
		}
		line, counted := 1, 0
		for _, at := range orm.pattern.FindAllStringSubmatchIndex(text, maxTables) {
			line, counted = line+strings.Count(text[counted:at[0]], "\n"), at[0]
			for i := 2; i < len(at); i += 2 {
				if at[i] < 0 {
					continue
				}
				class := text[at[i]:at[i+1]]
				class = class[strings.LastIndexByte(class, ':')+1:]
				words := wordBoundary.ReplaceAllString(class, "${1}_$2")
				for _, name := range []string{class, words, plural(class), plural(words)} {
					names = append(names, MappedName{name, int32(line)})
				}
			}
		}
	}
	return names
}

// plural returns that of an English noun, in lower case.
func plural(noun string) string {
	noun = strings.ToLower(noun)
	for _, e := range pluralEndings {
		if stem, ok := strings.CutSuffix(noun, e[0]); ok {
			return stem + e[1]
		}
	}
	return noun + "s"
}

var pluralEndings = [][2]string{
	{"person", "people"}, {"child", "children"}, {"sis", "ses"}, {"ay", "ays"}, {"ey", "eys"}, {"oy", "oys"},
	{"y", "ies"}, {"s", "ses"}, {"x", "xes"}, {"ch", "ches"}, {"sh", "shes"},
}

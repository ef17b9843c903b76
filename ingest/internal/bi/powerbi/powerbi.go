// Package powerbi reads semantic models and reports of Power BI.
//
// A column of a model comes from a query in M (package powerquery), or from DAX. A measure or a calculated column becomes a metric,
// and each table a chart with its columns. A visual becomes a chart with its fields, its filters and the relationships that these
// need, and its page a dashboard.
package powerbi

import (
	"cmp"
	"errors"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/bi"
	"headwater/ingest/task/parser/config"
	"headwater/internal/problem"
)

// A reader has the models and the reports by their folders or archives.
type reader struct {
	project   *bi.Project
	databases bi.Databases
	models    map[string]*model
	reports   map[string]*report
}

var (
	// modelFile matches a file of a model, after its folder. reportFile matches one of a report.
	modelFile = regexp.MustCompile(`(?i)^(.*\.pbit)/DataModelSchema$|^(.*?)/?(?:definition/(?:[^/.]+/)?|(?:tables|roles|cultures|perspectives|functions)/)?[^/]*\.tmdl$|` +
		`^(.*?)/?model\.bim$|^(.*)\.bim$`)
	reportFile = regexp.MustCompile(`(?i)^(.*\.Report|.*\.pbi[tx])/(?:Report/)??(Report/Layout|definition\.pbir|report\.json|` +
		`definition/(?:report|reportExtensions|bookmarks/[^/]+\.bookmark|` +
		`pages/[^/]+/(?:page|visuals/[^/]+/visual))\.json)$`)
	folderSuffix = regexp.MustCompile(`(?i)\.(SemanticModel|Dataset|Report|pbi[tx])$`)
	catalog      = regexp.MustCompile(`(?i)initial catalog="?([^;"]+)`)
)

// topKinds are those of the objects that a file of tables may have at its top.
var topKinds = []string{"table", "function", "role", "createorreplace", "model", "database", "relationship", "expression", "annotation"}

// IsFile reports whether [Read] takes a file with a path.
func IsFile(file string) bool {
	switch strings.ToLower(path.Ext(file)) {
	case ".tmdl", ".bim", ".pbir", ".json", "":
		isDraft := strings.Contains("/"+file, "/TMDLScripts/") // it has the tabs of the editor
		return !isDraft && (modelFile.MatchString(file) || reportFile.MatchString(file))
	}
	return false
}

// Read returns what some files define.
func Read(files []bi.File, databases bi.Databases) *bi.Project {
	r := &reader{project: &bi.Project{}, databases: databases, models: map[string]*model{}, reports: map[string]*report{}}
	for _, f := range files {
		r.add(f)
	}
	for _, m := range r.models {
		m.index()
	}
	folders := slices.Sorted(maps.Keys(r.reports))
	for _, folder := range folders {
		r.findModel(folder, r.reports[folder])
		r.reports[folder].extend()
	}
	for _, folder := range slices.Sorted(maps.Keys(r.models)) {
		r.models[folder].list()
	}
	for _, folder := range folders {
		r.reports[folder].list()
	}
	return r.project
}

func (r *reader) add(f bi.File) {
	var parsed *config.Value
	if !strings.EqualFold(path.Ext(f.Path), ".tmdl") {
		var err error
		parsed, err = config.JSON(f.Text)
		if e, ok := errors.AsType[*config.Error](err); ok {
			r.project.Unread(f.Path, e.Line, problem.FileBroken.New(e.Reason))
			return
		}
	}
	if m := reportFile.FindStringSubmatch(f.Path); m != nil {
		if r.reports[m[1]] == nil {
			r.reports[m[1]] = &report{reader: r, id: folderSuffix.ReplaceAllString(m[1], ""), documents: map[string]document{}}
		}
		r.reports[m[1]].documents[m[2]] = document{parsed, f.Path}
		return
	}
	folder := strings.Join(modelFile.FindStringSubmatch(f.Path)[1:], "")
	if r.models[folder] == nil {
		r.models[folder] = &model{reader: r, id: cmp.Or(folderSuffix.ReplaceAllString(folder, ""), "model")}
	}
	root := &r.models[folder].root
	if parsed != nil {
		defined := parsed.Get("model", "createOrReplace.database.model", "create.database.model")
		if defined == nil {
			r.project.Unread(f.Path, 0, problem.NoSemanticModel.New())
		}
		root.children = append(root.children, fromJSON(f.Path, "model", defined).children...)
		return
	}
	objects, fault := parseTMDL(f.Path, f.Text)
	isOfOtherKind := func(o *object) bool { return !o.isRef && !slices.Contains(topKinds, strings.ToLower(o.kind)) }
	if fault == 0 && (len(objects) == 0 || slices.ContainsFunc(objects, isOfOtherKind)) && strings.Contains("/"+f.Path, "/tables/") {
		r.project.Unread(f.Path, 1, problem.NoTableInFile.New())
	} else if fault > 0 {
		r.project.Unread(f.Path, fault, problem.InvalidTMDL.New())
	}
	root.children = append(root.children, ofModel(objects)...)
}

// findModel sets the model of a report: by its path, or else by its name.
func (r *reader) findModel(folder string, report *report) {
	reference := report.documents["definition.pbir"].Get("datasetReference")
	relative := strings.ReplaceAll(reference.Text("byPath.path"), `\`, "/")
	report.model = cmp.Or(r.models[path.Join(folder, relative)], r.models[folder])
	report.modelName = path.Base(report.id)
	if m := catalog.FindStringSubmatch(reference.Text("byConnection.connectionString")); m != nil {
		report.modelName = m[1]
	} else if relative != "" {
		report.modelName = folderSuffix.ReplaceAllString(path.Base(relative), "")
	}
	for _, other := range slices.Sorted(maps.Keys(r.models)) {
		if m := r.models[other]; report.model == nil && strings.EqualFold(path.Base(m.id), report.modelName) {
			report.model = m
		}
	}
}

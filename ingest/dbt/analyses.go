package dbt

import (
	"headwater/ingest/internal/models"
	"headwater/internal/sqlshape"
)

// addAnalyses adds the analyses of the project itself, as scripts that read its tables. dbt never runs one, so one that is no plain
// query only reads the tables that it refers to, and leaves no doubt.
func (p *project) addAnalyses() {
	for _, file := range p.filesOf(p.own, "analyses", ".sql") {
		text, ok := p.read(file.path)
		if !ok || p.ctx.Err() != nil {
			continue
		}
		n := p.newNode(p.own, "analysis", stem(file.path), file)
		n.RawCode, n.text, n.Language = text, text, "sql"
		if p.parseNode(n); isOff(n.config.At("enabled")) {
			continue
		}
		p.render(n)

		script := models.Model{ID: n.id, File: n.path, Job: n.OriginalFilePath, Kind: models.Script}
		if n.Problem == "" && sqlshape.IsQuery(n.CompiledCode) {
			script.SQL, script.Lines = n.CompiledCode, n.Lines
		} else {
			for _, parent := range n.parents {
				script.Parents = append(script.Parents, parent.Table())
			}
		}
		if len(n.parents) > 0 {
			p.Manifest.analyses = append(p.Manifest.analyses, script)
		}
	}
}

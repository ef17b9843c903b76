package repository

import (
	"path"

	"headwater/ingest/scan"
)

// markPythonModels sets File.Same in both revisions for the models of dbt in Python whose edit cannot concern their
// columns. Which columns these are is not known, so any other edit stays one that was not understood.
func (r *Revision) markPythonModels(before *Revision) {
	isSame := map[string]bool{}
	for i := range r.Files {
		f := &r.Files[i]
		isModel := f.Table != "" && path.Ext(f.Path) == ".py" && projectOf(f.Path, r.projects) != "-"
		if was, existed := before.texts[f.Path]; isModel && existed && !f.Same {
			f.Same, f.ChangesValues = scan.ComparePython(was, r.texts[f.Path])
			isSame[f.Path] = f.Same
		}
	}
	for i := range before.Files {
		f := &before.Files[i]
		f.Same = f.Same || isSame[f.Path]
	}
}

package regiontest

import (
	"fmt"
	"strings"
	"time"

	"headwater/graph"
)

func timeOf(hour int) time.Time { return time.Date(2026, 3, 1, hour, 0, 0, 0, time.UTC) }

func table(name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: regionName, Namespace: "hive://db:9083", Name: name}
}

// parseReport reads a line in one of these forms. parseDataset describes inputs and outputs, and HOUR may have a
// fraction.
//
//	HOUR JOB: INPUTS > OUTPUTS
//	HOUR JOB: SQL                 the job is a script in a repository if its name ends in .sql, and logged with .log
//	HOUR TASK/FILE.sql: SQL       a script that a task runs
//	HOUR catalog: > OUTPUT        a description of a table
//	HOUR altered: > OUTPUT        the columns that an ALTER TABLE in a log has left
//	HOUR APP/JOB: …               a job in the only run of a Spark application, streaming if its name ends in stream
func parseReport(line string) (d graph.Delta, _ error) {
	var hours float64
	var job string
	head, does, _ := strings.Cut(line, ": ")
	if _, err := fmt.Sscan(head, &hours, &job); err != nil {
		return d, fmt.Errorf("%q: %w", line, err)
	}
	at := timeOf(0).Add(time.Duration(hours * float64(time.Hour)))
	d = graph.Delta{
		Subject: graph.Name{Kind: graph.ProcessKind, Region: regionName, Namespace: "jobs", Name: job},
		Origin:  "openlineage", Run: head, State: graph.Completed, Time: at.UnixNano(),
	}
	if reads, writes, isPlain := strings.Cut(does, ">"); isPlain {
		for text := range strings.FieldsSeq(reads) {
			d.Content.Reads = append(d.Content.Reads, parseDataset(text))
		}
		for text := range strings.FieldsSeq(writes) {
			d.Content.Writes = append(d.Content.Writes, parseDataset(text))
		}
	} else {
		d.Content.SQL, d.Content.Dialect = does, "spark"
	}

	// The name of the job tells who has reported it.
	if job == "catalog" || job == "altered" {
		d.Subject, d.Run, d.State = d.Content.Writes[0].Name, "", graph.Declared
		if job == "altered" {
			d.Origin, d.Content.Writes[0].Facts.Deleted = graph.LoggedSchemaOrigin, []string{graph.FactAltered}
		}
	} else if strings.HasSuffix(job, ".sql") {
		d.Subject.Namespace, d.Origin, d.Run, d.State = "repo", "task", "", graph.Declared
		if caller, _, isCalled := strings.Cut(job, "/"); isCalled {
			d.Content.Parent = d.Subject
			d.Content.Parent.Name = caller
		}
	} else if strings.HasSuffix(job, ".log") {
		d.Origin = "querylog"
	} else if application, _, isSpark := strings.Cut(job, "/"); isSpark {
		d.Content.Parent = d.Subject
		d.Content.Parent.Name, d.ParentRun = application, application
		d.Content.Facts.Kind, d.Content.Streaming = "SPARK", strings.HasSuffix(job, "stream")
	}
	return d, nil
}

// parseDataset reads a table: -t is dropped, new=old is renamed, t~other has a symlink, t(a,b) has a schema, and
// t(a#pii) has a tag on a column.
func parseDataset(text string) (d graph.Dataset) {
	text, isDropped := strings.CutPrefix(text, "-")
	text, columns, hasSchema := strings.Cut(strings.TrimSuffix(text, ")"), "(")
	text, target, hasLink := strings.Cut(text, "~")
	text, former, isRenamed := strings.Cut(text, "=")
	d.Name = table(text)
	switch {
	case isDropped:
		d.Lifecycle = graph.LifecycleDrop
	case isRenamed:
		d.Lifecycle, d.RenamedFrom = graph.LifecycleRename, table(former)
	case hasLink:
		d.Aliases = []graph.Alias{{From: d.Name, To: table(target)}}
	}
	if !hasSchema {
		return d
	}
	for i, column := range strings.Split(columns, ",") {
		path, tag, isTagged := strings.Cut(column, "#")
		d.Facts.Columns = append(d.Facts.Columns, graph.Field{Path: path, Ordinal: i + 1})
		if isTagged {
			d.Facts.Tags = append(d.Facts.Tags, graph.Tag{Name: tag, Column: path})
		}
	}
	return d
}

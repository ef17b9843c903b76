package querylog

import (
	"regexp"
	"strings"
)

var (
	hdfsTime = regexp.MustCompile(`^\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d([,.]\d+)?`)
	// The caller contexts of HiveServer2, of a task of Tez and of one of MapReduce, with what is the same for a whole query or job.
	// The user at the beginning of a query's ID is left out.
	hdfsJob = regexp.MustCompile(`(?:HIVE_QUERY_ID:|^hive_queryId_)(?:[^\s,]*_(\d{14}_[^\s,]+)|([^\s,]+))|` +
		`tez_ta:attempt_(\d+_\d+_\d+)_|mr_attempt_(\d+_\d+)_`)
)

// readHDFS reads the audit log of a NameNode. It keeps the reads and writes of files that Hive's queries were allowed.
func (r *reader) readHDFS() error {
	accesses, found := 0, false
	err := r.each(func(l line) error {
		head, rest, ok := strings.Cut(l.text, "allowed=")
		fields := map[string]string{}
		for pair := range strings.SplitSeq("allowed="+rest, "\t") {
			name, value, _ := strings.Cut(pair, "=")
			fields[name] = value
		}
		if !ok || fields["perm"] == "" {
			return r.fault(l, "the record is torn, or not one of the audit log of HDFS")
		}
		a := &Access{Namespace: r.Namespace, Path: fields["src"]}
		switch command, _, _ := strings.Cut(fields["cmd"], " "); {
		case fields["allowed"] != "true":
			return nil
		case command == "create" || command == "append":
			a.Write = true
		case command == "rename":
			a.Write, a.Path = true, fields["dst"]
		case command != "open":
			return nil
		}
		accesses++
		job := hdfsJob.FindStringSubmatch(fields["callerContext"])
		if job == nil {
			return nil
		}
		a.Job, found = strings.Join(job[1:], ""), true
		var err error
		if a.Time, err = r.parseTime(hdfsTime.FindString(head)); err != nil {
			return r.fault(l, err.Error())
		}
		return r.emit(Record{Line: l.number, Offset: l.offset, Access: a})
	})
	if err == nil && accesses > 0 && !found && !r.Endless {
		return r.fault(line{number: r.lines.count, offset: r.lines.offset},
			"no access has the caller context of Hive: set hadoop.caller.context.enabled")
	}
	return err
}

package graph

import (
	"encoding/base64"
	"strings"
)

// A JobAlias makes a process another name of a job that another source reports. The region concludes it, and stores it as a
// contribution of its own, so it can be taken back.
type JobAlias struct {
	Job Name
	// Evidence says to people why the two are one.
	Evidence string
}

// JoinOrigin is the origin of the aliases of jobs.
const JoinOrigin = "joined"

// RetiredRun is the ID of the run that the task Retire adds. It deletes the contribution.
const RetiredRun = "retired"

// RemovedRun begins the ID of a run that deletes a contribution because its source was disconnected. That says nothing about the job.
const RemovedRun = "removed@"

// memberMark follows the system in the origin of a member's contribution.
const memberMark = "/@"

// memberLen is the length of the text form of a process's ID.
const memberLen = 22

// AsPartOf returns the key under which readers see a contribution whose subject is another name of a job. It has the job as its subject,
// and the same system and authority.
func (k Key) AsPartOf(job ID) Key {
	if job == k.Subject {
		return k
	}
	system := System(k.Origin)
	member := base64.RawURLEncoding.AppendEncode(make([]byte, 0, 32), k.Subject.Bytes()) // as ID.String, on the stack
	return Key{Subject: job, Origin: system + memberMark + string(member) + k.Origin[len(system):]}
}

// AsReported reverses AsPartOf.
func (k Key) AsReported() Key {
	member, origin := splitMember(k.Origin)
	if member == "" {
		return k
	}
	if id, err := ParseID(member); err == nil {
		return Key{Subject: id, Origin: origin}
	}
	return k
}

// splitMember returns the ID of the member in an origin, or "", and the origin without it.
func splitMember(origin string) (member, reported string) {
	system := System(origin)
	rest, ok := strings.CutPrefix(origin[len(system):], memberMark)
	if !ok || len(rest) < memberLen {
		return "", origin
	}
	return rest[:memberLen], system + rest[memberLen:]
}

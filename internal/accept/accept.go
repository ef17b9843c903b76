// Package accept describes the doubts that a team has accepted, and edits their list in a repository's settings.
package accept

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"regexp"
	"strings"
	"time"

	"headwater/internal/usertext"
)

// An Entry accepts the doubts with one ID for as long as their checksum stays the same.
type Entry struct {
	Doubt string `json:"doubt" yaml:"doubt"`
	// Checksum is empty for doubts that depend on no text, such as duplicates.
	Checksum string `json:"checksum,omitempty" yaml:"checksum,omitempty"`
	Reason   string `json:"reason" yaml:"reason"`

	// Source names the connected source whose settings have the entry. An editor's entry has Who and At instead.
	Source string    `json:"-" yaml:"-"`
	Who    string    `json:"who,omitempty" yaml:"-"`
	At     time.Time `json:"at,omitzero" yaml:"-"`
}

// BaselineKey marks a JSON file as a baseline of doubts. Such a file names tables without using them.
const BaselineKey = `"headwaterBaseline"`

// Limits of a list of entries, and of a reason in bytes.
const MaxEntries, MaxReason = 10_000, 500

var doubtID, checksum = regexp.MustCompile(`^d-[0-9a-f]{12}$`), regexp.MustCompile(`^([0-9a-f]{12})?$`)

// Check returns an error for the first invalid entry.
func Check(entries []Entry) error {
	if len(entries) > MaxEntries {
		return fmt.Errorf("accept: at most %d doubts can be accepted", MaxEntries)
	}
	for _, e := range entries {
		switch {
		case !doubtID.MatchString(e.Doubt):
			return fmt.Errorf("accept: %.40q is not the ID of a doubt; headwater doubts accept writes these entries",
				e.Doubt)
		case !checksum.MatchString(e.Checksum):
			return fmt.Errorf("accept: the checksum of %s must have 12 hexadecimal digits", e.Doubt)
		case strings.TrimSpace(e.Reason) == "":
			return fmt.Errorf("accept: %s needs a reason", e.Doubt)
		case len(e.Reason) > MaxReason:
			return fmt.Errorf("accept: the reason for %s is longer than %d bytes", e.Doubt, MaxReason)
		}
	}
	return nil
}

// Hash returns 12 hexadecimal digits. Users store them, so the function must never change.
func Hash(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:6])
}

// Checksum identifies the text of a file, whatever its line endings and its Unicode encoding are.
func Checksum(content []byte) string {
	return Hash(strings.TrimSpace(strings.ReplaceAll(string(usertext.Convert(content)), "\r", "")))
}

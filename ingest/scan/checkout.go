package scan

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"headwater/ingest/redact"
	"headwater/internal/usertext"
)

// A checkout is the git repository around a folder. That of a folder in none is the folder itself.
type checkout struct {
	// root is its folder, and prefix the way from there to the one that is scanned, empty or with a slash at the end.
	root, prefix string
	// host and project are those of the remote origin, or empty: github.com and ferry/warehouse.
	host, project string
}

var (
	originURL = regexp.MustCompile(`\[remote "origin"\][^\[]*?\burl\s*=\s*(\S+)`)
	// remoteURL matches https://user:token@host/project.git, ssh://git@host:22/project and git@host:project.git.
	remoteURL = regexp.MustCompile(`^(?:https?://(?:.*@)?([^/]+)/|ssh://(?:.*@)?([^/:]+)(?::\d+)?/|[^/]*@([^/:]+):)([^?#]+?)(?:\.git)?/?$`)
	// azureSSHPath matches the host and project of Azure DevOps over SSH. The groups are ORG/PROJECT and REPO.
	azureSSHPath = regexp.MustCompile(`^(?:ssh\.dev\.azure|vs-ssh\.visualstudio)\.com/v3/([^/]+/[^/]+)/([^/]+)$`)
)

// checkoutOf finds the repository around an absolute path. It reads git's files, since git may not be installed.
func checkoutOf(folder string) checkout {
	for root := folder; root != filepath.Dir(root); root = filepath.Dir(root) {
		if _, err := os.Stat(filepath.Join(root, ".git")); err != nil {
			continue
		}
		c := checkout{root: root, prefix: strings.TrimPrefix(filepath.ToSlash(folder[len(root):])+"/", "/")}
		config, _ := readResolved(filepath.Join(root, ".git", "config"))
		if origin := originURL.FindSubmatch(usertext.Convert(config)); origin != nil {
			if m := remoteURL.FindStringSubmatch(string(origin[1])); m != nil {
				c.host, c.project = cmp.Or(m[1], m[2], m[3]), m[4]
			}
		}
		return c
	}
	return checkout{root: folder}
}

// readResolved reads a regular file that may be behind symbolic links, as those of git are in some layouts.
func readResolved(file string) ([]byte, error) {
	file, err := filepath.EvalSymlinks(file)
	if err != nil {
		return nil, err
	}
	return (&folder{root: filepath.Dir(file)}).read(filepath.Base(file))
}

// url returns what precedes the paths of files in links to the default branch, or an empty string.
func (c *checkout) url() string {
	azure := azureSSHPath.FindStringSubmatch(c.host + "/" + c.project)
	switch {
	case c.host == "":
		return ""
	case azure != nil:
		return "https://dev.azure.com/" + azure[1] + "/_git/" + azure[2] + "?path=/" + escapeInQuery(c.prefix)
	case strings.Contains("/"+c.project, "/_git/"):
		return "https://" + c.host + "/" + c.project + "?path=/" + escapeInQuery(c.prefix)
	case c.host == "bitbucket.org":
		return "https://" + c.host + "/" + c.project + "/src/HEAD/" + c.prefix
	}
	return "https://" + c.host + "/" + c.project + "/blob/HEAD/" + c.prefix
}

// NameOf returns the name that a folder or a file has unless it is given one: that in its settings, or else that of its
// repository followed by the path within it. It is the same in every clone.
func NameOf(name string) string {
	full, _ := filepath.Abs(name)
	text, _ := (&folder{root: full}).read(SettingsFile)
	if s, err := parseSettings(string(usertext.Convert(text))); err == nil && s.Name != "" {
		return s.Name
	}
	return nameInRepository(name)
}

// nameInRepository is NameOf for a folder whose settings have no name.
func nameInRepository(name string) string {
	full, _ := filepath.Abs(name)
	c := checkoutOf(full)
	return redact.Text(path.Join(path.Base(cmp.Or(c.project, filepath.ToSlash(c.root))), c.prefix))
}

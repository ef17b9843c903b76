// Package gitsource fetches the newest commit of a git repository into a folder that can be scanned. It needs no git
// program, which the container image lacks, and it runs nothing that a repository contains.
package gitsource

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/transport"
	"github.com/go-git/go-git/v5/plumbing/transport/http"
	"github.com/go-git/go-git/v5/plumbing/transport/ssh"
	cryptossh "golang.org/x/crypto/ssh"

	"headwater/internal/usertext"
)

var (
	gitURL = regexp.MustCompile(`^(git\+\w+://|ssh://|https?://[^?#]*(\.git|/_git/[^/?#]+)/?($|[?#]))`)
	// scpLike matches git@host:project.git, the form in which hosting services show addresses for SSH. Those of
	// Azure DevOps begin with v3 and have no suffix.
	scpLike = regexp.MustCompile(`^([\w.-]+@[\w.-]+):/?((?:[^?#]*\.git|v3/[^?#]+)($|\?.*))`)
)

// URL returns the URL of a source that is a git repository, or else an empty string.
func URL(from string) string {
	from = scpLike.ReplaceAllString(from, "ssh://$1/$2")
	if !gitURL.MatchString(from) {
		return ""
	}
	return strings.TrimPrefix(from, "git+")
}

// A Remote is a folder on one branch of a repository.
type Remote struct {
	// url has neither options nor credentials, so messages may show it.
	url url.URL
	// address is what git is given. Unlike url, it can have a path relative to the home directory: git@host:path.
	address    string
	user       *url.Userinfo
	secretFile string
	// branch is a branch or a tag, or empty for the default branch. folder is "." for the whole repository.
	branch, folder string
}

// New returns the Remote of a source, whose [URL] is u and may have the options branch and path. secretFile, unless
// empty, has a token or password, or a private key for SSH.
func New(from string, u url.URL, secretFile string) (*Remote, error) {
	options, err := url.ParseQuery(strings.ReplaceAll(u.RawQuery, "+", "%2B"))
	r := &Remote{user: u.User, secretFile: secretFile, branch: options.Get("branch")}
	r.folder = path.Clean(strings.Trim(options.Get("path"), "/"))
	options.Del("branch")
	options.Del("path")
	switch {
	case u.Scheme != "https" && u.Scheme != "http" && u.Scheme != "ssh", u.Host == "", strings.Trim(u.Path, "/") == "":
		return nil, errors.New("write a git URL like git+https://host/team/repository or git+ssh://git@host/repository")
	case err != nil || len(options) > 0 || u.Fragment != "":
		return nil, errors.New("a git URL takes only the options branch and path, as in ?branch=main&path=dbt")
	case !fs.ValidPath(r.folder):
		return nil, errors.New("the option path must be a directory inside the repository")
	}
	u.User, u.RawQuery = nil, ""
	r.url, r.address = u, u.String()
	if scpLike.MatchString(from) {
		r.address, _, _ = strings.Cut(from, "?")
	}
	return r, nil
}

// Name returns the name of the repository followed by the folder, which a scan of a clone has too.
func (r *Remote) Name() string {
	return path.Join(strings.TrimSuffix(path.Base(r.url.Path), ".git"), r.folder)
}

// credentials reads the secret. Without one, HTTP is anonymous and SSH asks the user's agent.
func (r *Remote) credentials() (_ transport.AuthMethod, secret string, _ error) {
	user := r.user.Username()
	secret, _ = r.user.Password()
	if r.secretFile != "" {
		b, err := usertext.ReadLenient(r.secretFile)
		if err != nil {
			return nil, "", err
		}
		secret = strings.TrimSpace(string(b))
	}
	switch {
	case r.url.Scheme != "ssh" && user == "" && secret == "":
		return nil, "", nil
	case r.url.Scheme != "ssh": // a user without a password is usually a token
		return &http.BasicAuth{Username: cmp.Or(user, "x-access-token"), Password: secret}, cmp.Or(secret, user), nil
	case secret == "":
		agent, err := ssh.NewSSHAgentAuth(cmp.Or(user, "git"))
		if err != nil {
			return nil, "", errors.New("SSH needs a secret file with a private key, or a running ssh-agent")
		}
		return knownKeys{agent}, "", nil
	}
	keys, err := ssh.NewPublicKeys(cmp.Or(user, "git"), []byte(secret), "")
	if err != nil {
		return nil, "", fmt.Errorf("the secret must be a private key without a passphrase: %w", err)
	}
	return knownKeys{keys}, secret, nil
}

// knownKeys makes a server prove its identity with a type of key that known_hosts has for it, as ssh does. Otherwise it
// may choose another of its keys, and is refused.
type knownKeys struct{ ssh.AuthMethod }

// ClientConfig implements ssh.AuthMethod.
func (k knownKeys) ClientConfig() (*cryptossh.ClientConfig, error) {
	config, err := k.AuthMethod.ClientConfig()
	if err == nil {
		config.HostKeyCallback = nil // go-git then takes both the check and the types from known_hosts
	}
	return config, err
}

// explain returns an error of the remote for a message. The library's errors may quote a whole response.
func (r *Remote) explain(err error, secret string) error {
	reason, _, _ := strings.Cut(err.Error(), "\n")
	switch {
	case errors.Is(err, transport.ErrAuthenticationRequired) && secret == "":
		reason = "the repository is private or does not exist; set a secret file with a token"
	case errors.Is(err, transport.ErrAuthenticationRequired), errors.Is(err, transport.ErrAuthorizationFailed):
		reason = "the server has denied access; check the user and the token"
	case errors.Is(err, transport.ErrRepositoryNotFound):
		reason = "the repository does not exist, or the secret gives no access to it"
	case strings.Contains(reason, "no space after hash"): // the hash is longer than one of SHA-1
		reason = "the SHA-256 object format can't be fetched; clone it with git, and scan that directory"
	case strings.Contains(reason, "knownhosts:"):
		reason += "; the server's key must be in ~/.ssh/known_hosts, or in the file that SSH_KNOWN_HOSTS names"
	case secret != "":
		reason = strings.ReplaceAll(reason, secret, "***")
	}
	return fmt.Errorf("%s: %.300s", r.address, reason)
}

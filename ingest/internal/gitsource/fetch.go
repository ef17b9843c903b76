package gitsource

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/go-git/go-billy/v5/osfs"
	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/capability"
	"github.com/go-git/go-git/v5/plumbing/transport"
	"github.com/go-git/go-git/v5/storage/filesystem"
)

// The limits of one fetch. A few kilobytes of git objects can describe any number of files.
const (
	fetchTime = 10 * time.Minute
	maxFiles  = 1_000_000
	maxBytes  = 4 << 30
	// largeObject is the size from which files are streamed, and objectCache the memory for smaller ones.
	largeObject, objectCache = 1 << 20, 16 << 20
)

// Azure DevOps refuses clients without multi_ack. go-git turns it off, and only for the whole process, because it can't
// negotiate which commits it already has. A fresh clone has none.
func init() { transport.UnsupportedCapabilities = []capability.Capability{capability.ThinPack} }

// A Checkout has the files of one commit.
type Checkout struct {
	// Folder is where the Remote's folder is on disk.
	Folder, Commit string
	// Submodules are the paths below Folder that belong to other repositories, and are missing.
	Submodules []string
	// head is what the branch pointed to. It is not the commit for an annotated tag.
	head plumbing.Hash
}

// Fetch replaces the contents of dir with the newest commit, unless last, the result of the previous call, has it.
func (r *Remote) Fetch(ctx context.Context, dir string, last Checkout) (Checkout, error) {
	auth, secret, err := r.credentials()
	if err != nil {
		return Checkout{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTime)
	defer cancel()
	branch, err := r.findBranch(ctx, auth)
	if err != nil {
		return Checkout{}, r.explain(err, secret)
	}
	if _, err := os.Stat(last.Folder); err == nil && last.head == branch.Hash() {
		return last, nil
	}
	c, err := r.clone(ctx, dir, branch, auth)
	if err != nil {
		return Checkout{}, errors.Join(r.explain(err, secret), os.RemoveAll(dir))
	}
	return c, nil
}

// findBranch asks the server where the branch is.
func (r *Remote) findBranch(ctx context.Context, auth transport.AuthMethod) (*plumbing.Reference, error) {
	remote := git.NewRemote(nil, &config.RemoteConfig{Name: git.DefaultRemoteName, URLs: []string{r.address}})

	// Over SSH, the library waits for a silent server regardless of ctx. The goroutine ends with the connection.
	var list []*plumbing.Reference
	listed := make(chan error, 1)
	go func() {
		var err error
		list, err = remote.ListContext(ctx, &git.ListOptions{Auth: auth})
		listed <- err
	}()
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case err := <-listed:
		if err != nil {
			return nil, err
		}
	}

	refs := map[plumbing.ReferenceName]*plumbing.Reference{}
	for _, ref := range list {
		refs[ref.Name()] = ref
	}
	if r.branch == "" {
		if head := refs[plumbing.HEAD]; head != nil && refs[head.Target()] != nil {
			return refs[head.Target()], nil
		}
		return nil, errors.New("the repository has no default branch; add ?branch=NAME")
	}
	found := cmp.Or(refs[plumbing.NewBranchReferenceName(r.branch)], refs[plumbing.NewTagReferenceName(r.branch)])
	if found == nil {
		return nil, fmt.Errorf("there is no branch or tag %q", r.branch)
	}
	return found, nil
}

// clone fetches a branch without its history. The scan finds the root and the origin of the repository in dir/.git.
func (r *Remote) clone(
	ctx context.Context, dir string, branch *plumbing.Reference, auth transport.AuthMethod,
) (c Checkout, _ error) {
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o700)); err != nil {
		return c, err
	}
	store := filesystem.NewStorageWithOptions(osfs.New(filepath.Join(dir, git.GitDirName)),
		cache.NewObjectLRU(objectCache), filesystem.Options{LargeObjectThreshold: largeObject, KeepDescriptors: true})
	defer func() { _ = store.Close() }() // what is open was only read
	repository, err := git.CloneContext(ctx, store, nil, &git.CloneOptions{
		URL: r.address, Auth: auth, ReferenceName: branch.Name(), SingleBranch: true, Depth: 1, Tags: git.NoTags,
	})
	if err != nil {
		return c, err
	}
	head, err := repository.Head()
	if err != nil {
		return c, err
	}
	commit, err := repository.CommitObject(head.Hash())
	if err != nil {
		return c, err
	}
	tree, err := commit.Tree()
	if err != nil {
		return c, err
	}
	if _, err := tree.Tree(r.folder); err != nil && r.folder != "." { // a symbolic link is not followed
		return c, fmt.Errorf("%s has no directory %q", branch.Name().Short(), r.folder)
	}
	c = Checkout{Folder: filepath.Join(dir, r.folder), Commit: commit.Hash.String(), head: branch.Hash()}
	c.Submodules, err = r.writeTree(ctx, dir, store, tree, maxFiles, maxBytes)
	return c, err
}

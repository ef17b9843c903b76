package gitsource

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/go-git/go-billy/v5/osfs"
	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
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
	remote := git.NewRemote(nil, &config.RemoteConfig{Name: git.DefaultRemoteName, URLs: []string{r.url.String()}})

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
		URL: r.url.String(), Auth: auth, ReferenceName: branch.Name(), SingleBranch: true, Depth: 1, Tags: git.NoTags,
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
	c.Submodules, err = r.writeTree(ctx, dir, tree, maxFiles, maxBytes)
	return c, err
}

// writeTree writes the files of the Remote's folder, and those that name its owners. Nothing is written outside dir.
func (r *Remote) writeTree(
	ctx context.Context, dir string, tree *object.Tree, maxFiles int, maxBytes int64,
) (submodules []string, _ error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = root.Close() }() // it buffers nothing
	if err := root.MkdirAll(r.folder, 0o700); err != nil {
		return nil, err
	}
	walker := object.NewTreeWalker(tree, true, nil)
	defer walker.Close()
	var size int64
	for range maxFiles {
		name, entry, err := walker.Next()
		if errors.Is(err, io.EOF) {
			return submodules, nil
		}
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		relative, inside := strings.CutPrefix(name, r.folder+"/")
		switch {
		case !inside && r.folder != "." && entry.Name != "CODEOWNERS", entry.Mode == filemode.Dir,
			slices.Contains(strings.Split(strings.ToLower(name), "/"), git.GitDirName):
			continue
		case entry.Mode == filemode.Submodule:
			submodules = append(submodules, relative)
			continue
		}
		file, err := tree.TreeEntryFile(&entry)
		if err != nil {
			return nil, err
		}
		size += file.Size
		if size > maxBytes {
			return nil, fmt.Errorf("the files take more than %d GiB; choose a directory with ?path=", maxBytes>>30)
		}
		if err := writeFile(root, name, file); err != nil {
			return nil, err
		}
	}
	return nil, fmt.Errorf("the repository has more than %d files", maxFiles)
}

func writeFile(root *os.Root, name string, file *object.File) error {
	if err := root.MkdirAll(path.Dir(name), 0o700); err != nil {
		return err
	}
	if file.Mode == filemode.Symlink && file.Size < largeObject { // a scan follows none out of its folder
		target, err := file.Contents()
		if err != nil {
			return err
		}
		return root.Symlink(target, name)
	}
	from, err := file.Reader()
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }() // it was only read
	to, err := root.Create(name)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return errors.Join(err, to.Close())
}

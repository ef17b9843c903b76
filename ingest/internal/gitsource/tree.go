package gitsource

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"strings"
	"unicode"

	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
	"github.com/go-git/go-git/v5/plumbing/storer"
)

// maxDepth is how deeply directories may be nested.
const maxDepth = 1024

// A treeWriter writes the files of a commit. The walker of go-git would fail at names that git allows, and end without
// an error at a directory that it can't read.
type treeWriter struct {
	objects storer.EncodedObjectStorer
	root    *os.Root
	folder  string

	files, maxFiles int
	bytes, maxBytes int64
	submodules      []string
}

// writeTree writes the files of the Remote's folder, and those that name its owners. Nothing is written outside dir.
func (r *Remote) writeTree(
	ctx context.Context, dir string, objects storer.EncodedObjectStorer, tree *object.Tree,
	maxFiles int, maxBytes int64,
) (submodules []string, _ error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = root.Close() }() // it buffers nothing
	if err := root.MkdirAll(r.folder, 0o700); err != nil {
		return nil, err
	}
	w := treeWriter{objects: objects, root: root, folder: r.folder, maxFiles: maxFiles, maxBytes: maxBytes}
	err = w.walk(ctx, tree, "", 0)
	return w.submodules, err
}

// walk writes what is wanted of a tree, whose path is prefix.
func (w *treeWriter) walk(ctx context.Context, tree *object.Tree, prefix string, depth int) error {
	if depth > maxDepth {
		return fmt.Errorf("the repository has more than %d levels of directories", maxDepth)
	}
	for _, entry := range tree.Entries {
		w.files++
		if w.files > w.maxFiles {
			return fmt.Errorf("the repository has more than %d files", w.maxFiles)
		}
		name := prefix + entry.Name
		relative, inside := strings.CutPrefix(name, w.folder+"/")
		inside = inside || w.folder == "."
		err := ctx.Err()
		switch {
		case err != nil:
		case !isSafeName(entry.Name):
			if inside {
				err = fmt.Errorf("the repository has the path %q, which git does not allow", name)
			}
		case entry.Mode == filemode.Dir:
			var subtree *object.Tree
			if subtree, err = object.GetTree(w.objects, entry.Hash); err == nil {
				err = w.walk(ctx, subtree, name+"/", depth+1)
			}
		case entry.Mode == filemode.Submodule:
			if inside {
				w.submodules = append(w.submodules, relative)
			}
		case inside, entry.Name == "CODEOWNERS":
			err = w.writeFile(name, entry)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// isSafeName reports whether the name of an entry is neither .. nor any spelling of .git. Only the walker of go-git
// offers that check, and it also refuses control characters, as in the Icon\r of macOS.
func isSafeName(name string) bool {
	name = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return '_'
		}
		return r
	}, name)
	single := &object.Tree{Entries: []object.TreeEntry{{Name: name, Mode: filemode.Regular}}}
	_, _, err := object.NewTreeWalker(single, false, nil).Next()
	return err == nil
}

func (w *treeWriter) writeFile(name string, entry object.TreeEntry) error {
	blob, err := object.GetBlob(w.objects, entry.Hash)
	if err != nil {
		return err
	}
	w.bytes += blob.Size
	if w.bytes > w.maxBytes {
		return fmt.Errorf("the files take more than %d GiB; choose a directory with ?path=", w.maxBytes>>30)
	}
	if err := w.root.MkdirAll(path.Dir(name), 0o700); err != nil {
		return err
	}
	if entry.Mode == filemode.Symlink && blob.Size < largeObject { // a scan follows none out of its folder
		target, err := object.NewFile(name, entry.Mode, blob).Contents()
		if err != nil {
			return err
		}
		return w.root.Symlink(target, name)
	}
	from, err := blob.Reader()
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }() // it was only read
	to, err := w.root.Create(name)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return errors.Join(err, to.Close())
}

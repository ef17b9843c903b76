package main

import (
	"archive/tar"
	"archive/zip"
	"compress/gzip"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"time"
)

// An entry is a file in an archive, or a folder if its name ends with a slash.
type entry struct {
	name string
	mode fs.FileMode
	time time.Time
	data []byte
	// owner is the number of its user and its group.
	owner int
}

// writeArchive writes files to an archive, below one folder. Nothing in it depends on who builds it, or when.
func writeArchive(file string, write func(io.Writer, []entry) error, files fs.FS, folder string, at time.Time) error {
	var entries []entry
	err := fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		e := entry{name: path.Join(folder, name), mode: 0o644, time: at}
		if name == "headwater" || name == "headwater.exe" {
			e.mode = 0o755
		}
		e.data, err = fs.ReadFile(files, name)
		entries = append(entries, e)
		return err
	})
	if err != nil {
		return err
	}
	f, err := os.Create(file)
	if err != nil {
		return err
	}
	return errors.Join(write(f, entries), f.Close())
}

func writeTar(to io.Writer, entries []entry) error {
	zipped := gzip.NewWriter(to)
	return errors.Join(writePlainTar(zipped, entries), zipped.Close())
}

func writePlainTar(to io.Writer, entries []entry) error {
	w := tar.NewWriter(to)
	for _, e := range entries {
		if err := w.WriteHeader(&tar.Header{Name: e.name, Mode: int64(e.mode), Uid: e.owner, Gid: e.owner, ModTime: e.time, Size: int64(len(e.data))}); err != nil {
			return err
		}
		if _, err := w.Write(e.data); err != nil {
			return err
		}
	}
	return w.Close()
}

func writeZip(to io.Writer, entries []entry) error {
	w := zip.NewWriter(to)
	for _, e := range entries {
		header := &zip.FileHeader{Name: e.name, Method: zip.Deflate, Modified: e.time}
		header.SetMode(e.mode)
		f, err := w.CreateHeader(header)
		if err != nil {
			return err
		}
		if _, err := f.Write(e.data); err != nil {
			return err
		}
	}
	return w.Close()
}

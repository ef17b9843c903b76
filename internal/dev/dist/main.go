// Command dist builds the packages of a release: an archive for each platform, a .deb for each architecture of Linux, one
// container image for these architectures, and their checksums. Run it in the root of a clone:
//
//	go run ./internal/dev/dist [--out FOLDER] [--version VERSION] [OS/ARCH ...]
package main

import (
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"
)

var platforms = []string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64"}

// nfpm builds the .deb. It is run by its version, which keeps its many dependencies out of go.mod.
const nfpm = "github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.48.0"

// A release is what the packages of one run have in common.
type release struct {
	// version is like v1.2.3.
	version, commit string
	// time is that of the commit. All files have it, so that a commit always gives the same packages.
	time time.Time
	out  string
}

func main() {
	log.SetFlags(0)
	out := flag.String("out", "dist", "`folder` for the packages")
	version := flag.String("version", "", "`version` like v1.2.3 (default: the commit's tag, or its time and hash)")
	flag.Parse()
	if flag.NArg() > 0 {
		platforms = flag.Args()
	}
	r, err := newRelease(*version, *out)
	if err == nil {
		err = r.build(platforms)
	}
	if err != nil {
		log.Fatal("dist: ", err)
	}
}

// output runs a program with additional variables, and returns what it prints.
func output(env []string, program string, args ...string) (string, error) {
	c := exec.Command(program, args...)
	c.Env, c.Stderr = append(os.Environ(), env...), os.Stderr
	b, err := c.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w", program, strings.Join(args, " "), err)
	}
	return strings.TrimSpace(string(b)), nil
}

var validVersion = regexp.MustCompile(`^v\d+\.\d+\.\d+(-[0-9A-Za-z.-]+)?$`)

func newRelease(version, out string) (*release, error) {
	if _, err := os.Stat("cmd/headwater"); err != nil {
		return nil, errors.New("run this in the root of the repository")
	}
	head, err := output(nil, "git", "log", "-1", "--format=%H %ct")
	if err != nil {
		return nil, err
	}
	commit, seconds, _ := strings.Cut(head, " ")
	unix, err := strconv.ParseInt(seconds, 10, 64)
	if err != nil {
		return nil, err
	}
	r := &release{version: version, commit: commit, time: time.Unix(unix, 0).UTC(), out: out}
	if r.version == "" {
		tags, err := output(nil, "git", "tag", "--points-at", "HEAD", "--sort=-version:refname", "--list", "v[0-9]*")
		if err != nil {
			return nil, err
		}
		r.version, _, _ = strings.Cut(tags, "\n")
	}
	if r.version == "" {
		r.version = "v0.0.0-" + r.time.Format("20060102150405") + "-" + commit[:12] // as the go command writes it
	}
	if !validVersion.MatchString(r.version) {
		return nil, fmt.Errorf("%q is not a version like v1.2.3 or v1.2.3-rc.1", r.version)
	}
	changes, err := output(nil, "git", "status", "--porcelain")
	if changes != "" {
		r.version += "+dirty"
	}
	return r, err
}

// debianVersion returns a version in the form in which dpkg sorts a prerelease before its release.
func debianVersion(version string) string {
	return strings.ReplaceAll(strings.Replace(version[1:], "-", "~", 1), "-", ".")
}

func (r *release) build(platforms []string) error {
	if err := os.MkdirAll(r.out, 0o755); err != nil {
		return err
	}
	var files []string
	container := &image{release: r}
	for _, platform := range platforms {
		built, err := r.buildPlatform(platform, container)
		if err != nil {
			return fmt.Errorf("%s: %w", platform, err)
		}
		files = append(files, built...)
	}
	if len(container.manifests) > 0 {
		file := filepath.Join(r.out, fmt.Sprintf("headwater_%s_image.tar", r.version[1:]))
		if err := container.write(file); err != nil {
			return err
		}
		files = append(files, file)
	}
	var sums strings.Builder
	for _, file := range files {
		b, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		fmt.Fprintf(&sums, "%x  %s\n", sha256.Sum256(b), filepath.Base(file))
		fmt.Println(file)
	}
	return os.WriteFile(filepath.Join(r.out, "SHA256SUMS"), []byte(sums.String()), 0o644)
}

// buildPlatform returns the packages that it has written. It adds a binary for Linux to the image.
func (r *release) buildPlatform(platform string, container *image) (files []string, err error) {
	system, arch, ok := strings.Cut(platform, "/")
	if !ok {
		return nil, errors.New("this is not a platform like linux/amd64; flags come first")
	}
	stage, err := os.MkdirTemp("", "headwater-dist")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(stage)) }()

	binary, extension, write := "headwater", ".tar.gz", writeTar
	if system == "windows" {
		binary, extension, write = "headwater.exe", ".zip", writeZip
	}
	env := []string{"CGO_ENABLED=0", "GOOS=" + system, "GOARCH=" + arch}
	if _, err := output(env, "go", "build", "-trimpath", "-buildvcs=false", "-o", filepath.Join(stage, binary),
		"-ldflags=-s -X main.version="+r.version+" -X main.commit="+r.commit, "./cmd/headwater"); err != nil {
		return nil, err
	}
	if err := errors.Join(copyDocuments(stage), writeLicenses(stage, env)); err != nil {
		return nil, err
	}
	name := fmt.Sprintf("headwater_%s_%s_%s", r.version[1:], system, arch)
	archive := filepath.Join(r.out, name+extension)
	if err := writeArchive(archive, write, os.DirFS(stage), name, r.time); err != nil || system != "linux" {
		return []string{archive}, err
	}
	if err := container.add(arch, os.DirFS(stage)); err != nil {
		return nil, err
	}
	deb := filepath.Join(r.out, fmt.Sprintf("headwater_%s_%s.deb", debianVersion(r.version), arch))
	env = []string{"CGO_ENABLED=0", "STAGE=" + stage, "ARCH=" + arch, "VERSION=" + debianVersion(r.version), fmt.Sprint("SOURCE_DATE_EPOCH=", r.time.Unix())}
	_, err = output(env, "go", "run", nfpm, "package", "--config", "deploy/debian/nfpm.yaml", "--target", deb)
	return []string{archive, deb}, err
}

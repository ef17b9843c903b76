package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
)

// version and commit are set by the linker in packages and images. Otherwise they are what the go command has recorded.
var version, commit string

func versionCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(*flag.FlagSet) func(context.Context, []string) error {
		return func(context.Context, []string) error {
			info, ok := debug.ReadBuildInfo()
			if !ok {
				info = &debug.BuildInfo{}
			}
			_, err := fmt.Fprintf(out, "%s, %s %s/%s\n", describeBuild(info), runtime.Version(), runtime.GOOS, runtime.GOARCH)
			return err
		}
	}
}

// describeBuild returns the version and the commit of a build.
func describeBuild(info *debug.BuildInfo) string {
	settings := map[string]string{}
	for _, s := range info.Settings {
		settings[s.Key] = s.Value
	}
	text := "headwater " + cmp.Or(version, info.Main.Version, "unknown") + " commit " + cmp.Or(commit, settings["vcs.revision"], "unknown")
	if settings["vcs.modified"] == "true" {
		text += " with changes"
	}
	return text
}

package main

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"slices"
)

// authorFlags is like clientFlags for a command whose changes are recorded with their author.
func authorFlags(f *flag.FlagSet) func() client {
	connect := clientFlags(f)
	user := f.String("user", "", "your `name`, recorded along with the token's name (default: HEADWATER_USER, then USER)")
	return func() client {
		c := connect()
		c.user = cmp.Or(*user, os.Getenv("HEADWATER_USER"), os.Getenv("USER"))
		return c
	}
}

// givenFlags returns the names of the flags that were set, or an error if one is not among those that a verb accepts.
func givenFlags(f *flag.FlagSet, verb string, accepted []string) ([]string, error) {
	var given []string
	visitGiven(f, func(x *flag.Flag) { given = append(given, x.Name) })
	for _, name := range given {
		if !slices.Contains(accepted, name) {
			return nil, fmt.Errorf("%s does not take --%s", verb, typedName(f, name))
		}
	}
	return given, nil
}

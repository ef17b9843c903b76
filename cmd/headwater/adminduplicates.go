package main

import (
	"context"
	"errors"
	"strings"

	"headwater/internal/apiclient"
)

// listDuplicates prints the probable duplicates. The columns before the reason are the arguments of `alias set`.
func listDuplicates(ctx context.Context, a *admin, args []string) error {
	r, err := apiclient.ProbableDuplicates(ctx, a, strings.Join(args, " "), pageSize)
	err = a.list(r.Catalog.ProbableDuplicates.Pairs, err, "REGION from.region, NAMESPACE from.namespace, NAME from.name, "+
		"TO REGION to.region, TO NAMESPACE to.namespace, TO NAME to.name, REASON reason")
	if err == nil && !r.Catalog.ProbableDuplicates.Complete {
		return errors.New("the list is incomplete: filter it by part of a name, and check that all regions respond")
	}
	return err
}

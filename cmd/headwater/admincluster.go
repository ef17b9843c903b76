package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"headwater/internal/apiclient"
)

// status prints how current the gateway's copy of the catalog is, and which gateways and regions have problems.
func (a *admin) status(ctx context.Context) error {
	status, err := apiclient.Status(ctx, a)
	if err != nil {
		return err
	}
	cluster, err := clusterStatus(ctx, a.Client)
	if err != nil {
		return err
	}
	if a.isSet("json") {
		return printJSON(a.out, struct {
			*apiclient.StatusResponse
			Cluster *apiclient.ClusterStatus `json:"cluster,omitempty"`
		}{status, cluster})
	}

	c := status.Catalog
	leader := "no leader, so changes are rejected"
	if c.Leader != "" {
		leader = "leader " + c.Leader
	}
	heard := "no contact with a leader since startup"
	if c.AgeSeconds != nil {
		heard = fmt.Sprintf("last contact with a leader %.1f s ago", *c.AgeSeconds)
	}
	text := fmt.Sprintf("version %d, %s, %s\n", c.Version, leader, heard)
	if cluster != nil {
		if cluster.Identity != "" {
			text += fmt.Sprintf("cluster %s, catalog hash %s\n", cluster.Identity, cluster.Hash)
		}
		for _, p := range cluster.Problems {
			text += escapeControls(p.Message) + "\n"
		}
	}
	for _, r := range status.Regions {
		if r.Problem != nil {
			text += fmt.Sprintf("region %s: %s\n", r.Name, *r.Problem)
		} else {
			text += fmt.Sprintf("region %s: healthy\n", r.Name)
		}
	}
	_, err = io.WriteString(a.out, text)
	return err
}

// clusterStatus returns nil for a server that is no gateway, and for a release that does not describe its cluster.
func clusterStatus(ctx context.Context, client *apiclient.Client) (*apiclient.ClusterStatus, error) {
	r, err := apiclient.Cluster(ctx, client)
	if strings.Contains(fmt.Sprint(err), "Cannot query") || apiclient.LacksCatalog(err) {
		return nil, nil
	}
	return r.Catalog.Cluster, err
}

// recoverGateway makes a new cluster of a gateway's catalog, and says which gateways have yet to join it.
func recoverGateway(ctx context.Context, a *admin, args []string) error {
	before, err := apiclient.Voters(ctx, a)
	if err != nil {
		return err
	}
	without := strings.Fields(strings.ReplaceAll(a.flag("without"), ",", " "))
	r, err := apiclient.RecoverGateway(ctx, a, args[0], without)
	if err := a.changed(r.Answer, err); err != nil || a.isSet("json") {
		return err
	}
	after, err := apiclient.Voters(ctx, a)
	if err != nil {
		return err
	}
	for _, g := range before.Catalog.Gateways {
		outcome := "is in the new cluster"
		if !slices.Contains(after.Catalog.Gateways, g) && g.Name != args[0] {
			outcome = fmt.Sprintf("is not in the new cluster; start it with an empty data directory, then run: "+
				"headwater admin gateway join %s %s %s", g.Name, g.Raft, g.Url)
		}
		fmt.Fprintln(a.out, escapeControls("gateway "+g.Name+" "+outcome))
	}
	return nil
}

// listKept lists the kept changes of a gateway. If only another one has some, it says which.
func listKept(ctx context.Context, a *admin, _ []string) error {
	r, err := apiclient.KeptChanges(ctx, a)
	cluster := r.Catalog.Cluster
	for _, p := range cluster.Problems {
		if p.Kind == apiclient.ClusterProblemKindKeptChanges && len(cluster.KeptChanges) == 0 {
			return errors.New(p.Message)
		}
	}
	return a.list(cluster.KeptChanges, err, "AT at, WHO who, WHAT what, OF of, VALUE after")
}

// run carries out a verb. After a list, it warns if the gateway's catalog may not be the cluster's.
func (a *admin) run(ctx context.Context, v *adminVerb, args []string) error {
	if err := v.do(ctx, a, args); err != nil || !a.listed {
		return err
	}
	switch r, err := apiclient.Leader(ctx, a); {
	case err != nil || r.Catalog.Leader != "": // the list has been printed, and stands
	case r.Catalog.Version == 0:
		fmt.Fprintln(a.flags.Output(), "this gateway has not received the catalog yet; ask another one")
	default:
		fmt.Fprintln(a.flags.Output(), "this gateway has no leader, so its catalog may be out of date")
	}
	return nil
}

package server

import (
	"strings"

	"github.com/prometheus/client_golang/prometheus"

	"headwater/gateway/catalog"
)

// addClusterProblems counts the problems of the gateways' cluster by their kind.
func (m *metrics) addClusterProblems(replica *catalog.Replica) {
	for _, kind := range []catalog.ProblemKind{
		catalog.Unreachable, catalog.NoVote, catalog.OtherCluster, catalog.DifferentCatalog, catalog.KeptChanges,
	} {
		m.registry.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "headwater_cluster_problems",
			Help: "Gateways with each kind of problem, as seen by this gateway. `headwater admin " +
				"status` lists them.",
			ConstLabels: prometheus.Labels{"kind": strings.ToLower(string(kind))},
		}, func() (n float64) {
			for _, p := range replica.Cluster().Problems {
				if p.Kind == kind {
					n++
				}
			}
			return n
		}))
	}
}

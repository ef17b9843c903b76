// Package rollout is the two jobs with which the Helm chart changes a release that is running.
//
// Kubernetes replaces the last pod of a StatefulSet first, whatever state the others are in, and waits until it is
// ready. Regions and gateways need a majority to be ready, so that neither repairs a broken release nor protects one
// that has a pod down. Kubernetes also does not know which pod is the primary, or who is a member of the cluster.
//
// The first job runs before Helm changes anything. It refuses a change that can't work, takes their roles from the
// pods that will be removed, and pauses Kubernetes' own rollout. The second job runs afterwards. It replaces the pods
// in a safe order, and then lets Kubernetes continue, so that `kubectl rollout restart` works between upgrades.
//
// The jobs keep no state, so an upgrade that was interrupted can simply be repeated.
package rollout

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"time"

	"headwater/internal/kube"
)

// Argument makes the program call [Main]. It is no command for users, since only the chart can use it.
const Argument = "__rollout"

// A Plan is what the chart's values ask for.
type Plan struct {
	Namespace string
	// Region is the name of the release's region, if it has one.
	Region string
	// AllowDowntime replaces all pods at once.
	AllowDowntime bool
	Sets          []Set
}

// A Set is a StatefulSet of the chart.
type Set struct {
	Name, Component string
	// Domain follows the name of a pod in its host name.
	Domain   string
	Replicas int
	Storage  kube.Quantity
}

// The components of the chart that have several pods.
const (
	regionComponent  = "region"
	gatewayComponent = "gateway"
)

func (s Set) podName(ordinal int) string { return fmt.Sprint(s.Name, "-", ordinal) }
func (s Set) host(ordinal int) string    { return s.podName(ordinal) + "." + s.Domain }

// A job works on one release.
type job struct {
	Plan
	api     *kube.Client
	members members
	log     *log.Logger
}

// pollInterval is how often a job that waits looks at the pods.
const pollInterval = time.Second

// Main runs the job that the arguments name, "before" or "after", with a Plan in JSON. It returns the exit code.
func Main(args []string, output io.Writer) int {
	logger := log.New(output, "", 0)
	if err := run(context.Background(), args, logger); err != nil {
		logger.Print(err)
		return 1
	}
	return 0
}

func run(ctx context.Context, args []string, logger *log.Logger) (err error) {
	if len(args) != 2 || args[0] != "before" && args[0] != "after" {
		return errors.New("usage: headwater " + Argument + " before|after PLAN")
	}
	j := &job{log: logger}
	if err := json.Unmarshal([]byte(args[1]), &j.Plan); err != nil {
		return fmt.Errorf("read the plan: %w", err)
	}
	if j.api, err = kube.InCluster(); err != nil {
		return err
	}
	if j.members, err = newMembers(os.Getenv("HEADWATER_CLUSTER_TOKEN")); err != nil {
		return err
	}
	if args[0] == "before" {
		return j.prepare(ctx)
	}
	return j.roll(ctx)
}

func (j *job) path(resource, name string) string { return kube.Path(j.Namespace, resource, name) }

// setStrategy pauses Kubernetes' rollout of a StatefulSet, or lets it continue. The chart leaves that field out, so
// Helm neither resets it nor reports a conflict.
func (j *job) setStrategy(ctx context.Context, s *state, strategy string) error {
	if s.live.Spec.UpdateStrategy.Type == strategy {
		return nil
	}
	change := kube.Object{"type": strategy, "rollingUpdate": nil}
	if strategy == kube.RollingUpdate {
		// Without a partition, Kubernetes gives a pod that somebody deletes during a rollout the old template.
		change["rollingUpdate"] = kube.Object{"partition": 0}
	}
	patch := kube.Object{"spec": kube.Object{"updateStrategy": change}}
	if err := j.api.Do(ctx, http.MethodPatch, j.path("statefulsets", s.Name), patch, nil); err != nil {
		return fmt.Errorf("set the update strategy of %s: %w", s.Name, err)
	}
	return nil
}

package kube

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
)

// Metadata is what all objects have.
type Metadata struct {
	Name, Namespace, UID string
	Generation           int64
	Labels               map[string]string
	// DeletionTimestamp is the end of the grace period of an object that is being deleted, and otherwise zero.
	DeletionTimestamp time.Time
}

// A Condition is one aspect of an object's status.
type Condition struct {
	Type, Status, Reason, Message string
	LastTransitionTime            time.Time
}

// A StatefulSet runs numbered pods.
type StatefulSet struct {
	Metadata Metadata
	Spec     struct {
		Replicas, MinReadySeconds int
		UpdateStrategy            struct{ Type string }
	}
	Status struct {
		ObservedGeneration              int64
		ReadyReplicas, UpdatedReplicas  int
		CurrentRevision, UpdateRevision string
	}
}

// The update strategies of a StatefulSet. With OnDelete, a pod gets the new template only when somebody deletes it.
const (
	RollingUpdate = "RollingUpdate"
	OnDelete      = "OnDelete"
)

// A Pod has one container.
type Pod struct {
	Metadata Metadata
	Status   struct {
		PodIP             string
		Conditions        []Condition
		ContainerStatuses []ContainerStatus
	}
}

// A ContainerStatus says why a container does not run, if it does not.
type ContainerStatus struct {
	RestartCount     int
	State, LastState struct {
		Waiting    *struct{ Reason, Message string }
		Terminated *struct {
			ExitCode        int
			Reason, Message string
		}
	}
}

// Revision returns the revision of its StatefulSet from which the pod was created.
func (p *Pod) Revision() string { return p.Metadata.Labels["controller-revision-hash"] }

// Condition returns the condition of a type, which is empty if the pod has none.
func (p *Pod) Condition(kind string) Condition {
	for _, c := range p.Status.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return Condition{}
}

// A Claim is a PersistentVolumeClaim.
type Claim struct {
	Metadata Metadata
	Spec     struct {
		StorageClassName, VolumeName string
		Resources                    struct{ Requests struct{ Storage Quantity } }
	}
	Status struct {
		Phase      string
		Capacity   struct{ Storage Quantity }
		Conditions []Condition
	}
}

// A Quantity is a size such as 20Gi or 5e9.
type Quantity string

// Bytes returns the size, rounded up.
func (q Quantity) Bytes() (int64, error) {
	number := strings.TrimRight(string(q), "mkKMGTPEi")
	unit, known := map[string]float64{
		"m": 1e-3, "": 1, "k": 1e3, "M": 1e6, "G": 1e9, "T": 1e12, "P": 1e15, "E": 1e18,
		"Ki": 1 << 10, "Mi": 1 << 20, "Gi": 1 << 30, "Ti": 1 << 40, "Pi": 1 << 50, "Ei": 1 << 60,
	}[string(q[len(number):])]
	value, err := strconv.ParseFloat(number, 64)
	if err != nil || !known {
		return 0, fmt.Errorf("%q is not a size like 20Gi", q)
	}
	return int64(math.Ceil(value * unit)), nil
}

// Less reports whether q is smaller than another size. A missing size counts as 0.
func (q Quantity) Less(other Quantity) bool {
	a, _ := q.Bytes()
	b, _ := other.Bytes()
	return a < b
}

package rollout

import (
	"context"
	"fmt"
	"net/http"

	"headwater/internal/kube"
)

// smallClaims returns the claims of a Set whose volumes exist, and are smaller than planned. Kubernetes refuses to
// change the size in a StatefulSet, so the chart keeps the first one there, and each claim is changed by itself.
func (j *job) smallClaims(ctx context.Context, s Set) (claims []kube.Claim, err error) {
	for ordinal := range s.Replicas {
		var c kube.Claim
		name := "data-" + s.podName(ordinal)
		switch err := j.api.Get(ctx, j.path("persistentvolumeclaims", name), &c); {
		case kube.HasCode(err, http.StatusNotFound):
		case err != nil:
			return nil, fmt.Errorf("read the volume claim %s: %w", name, err)
		case c.Status.Phase == "Bound" && c.Status.Capacity.Storage.Less(s.Storage):
			claims = append(claims, c)
		}
	}
	return claims, nil
}

// The query of a request that changes a claim.
const (
	forReal = ""
	dryRun  = "?dryRun=All"
)

// grow asks for larger volumes where that is still necessary, and returns the claims that are too small so far.
func (j *job) grow(ctx context.Context, s Set, query string) ([]kube.Claim, error) {
	claims, err := j.smallClaims(ctx, s)
	for _, c := range claims {
		if !c.Spec.Resources.Requests.Storage.Less(s.Storage) {
			continue
		}
		name := c.Metadata.Name
		resources := kube.Object{"requests": kube.Object{"storage": s.Storage}}
		patch, at := kube.Object{"spec": kube.Object{"resources": resources}}, j.path("persistentvolumeclaims", name)
		if err := j.api.Do(ctx, http.MethodPatch, at+query, patch, nil); err != nil {
			return nil, fmt.Errorf("%s.storage.size: the volume %s cannot grow to %s: %w. "+
				"Its storage class %q needs allowVolumeExpansion: true, and the namespace enough quota. Otherwise, "+
				"back up this release, and restore the backup into a new one with larger volumes",
				s.Component, name, s.Storage, err, c.Spec.StorageClassName)
		}
		if query == forReal {
			j.log.Printf("growing %s to %s", name, s.Storage)
		}
	}
	return claims, err
}

// describeClaim says why a claim is still too small.
func describeClaim(c kube.Claim) string {
	text := fmt.Sprintf("the volume %s still has %s", c.Metadata.Name, c.Status.Capacity.Storage)
	for _, condition := range c.Status.Conditions {
		if condition.Type == "FileSystemResizePending" {
			return text + ". If its driver cannot grow a volume that is in use, run kubectl rollout restart"
		}
	}
	return text + "; see kubectl describe pvc " + c.Metadata.Name
}

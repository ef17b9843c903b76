package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"

	"headwater/internal/kube"
)

// volumes is a volume driver. Each volume is a file system in memory, which really has the size of its claim.
type volumes struct {
	api *controlPlane
	dir string
}

// fixedClass is a storage class whose volumes can't grow, unlike those of the default class.
const fixedClass = "fixed"

func (v volumes) createClasses(ctx context.Context) (err error) {
	for _, name := range []string{"standard", fixedClass} {
		isDefault := kube.Object{"storageclass.kubernetes.io/is-default-class": fmt.Sprint(name != fixedClass)}
		err = errors.Join(err, v.api.Do(ctx, http.MethodPost, "/apis/storage.k8s.io/v1/storageclasses", kube.Object{
			"metadata":    kube.Object{"name": name, "annotations": isDefault},
			"provisioner": "rehearsal.example", "allowVolumeExpansion": name != fixedClass,
		}, nil))
	}
	return err
}

// path returns where the volume of a claim is mounted.
func (v volumes) path(claim string) string { return filepath.Join(v.dir, claim) }

// sync creates a volume for each new claim, which the control plane then binds, and expands those that are too small.
func (v volumes) sync(ctx context.Context) error {
	claims, err := list[kube.Claim](ctx, v.api, "/api/v1/persistentvolumeclaims")
	for _, c := range claims {
		if _, missing := os.Stat(v.path(c.Metadata.Name)); missing != nil {
			err = errors.Join(err, v.create(ctx, c))
		} else if c.Status.Phase == "Bound" && c.Status.Capacity.Storage.Less(c.Spec.Resources.Requests.Storage) {
			err = errors.Join(err, v.expand(ctx, c))
		}
	}
	return err
}

func (v volumes) create(ctx context.Context, c kube.Claim) error {
	dir, size := v.path(c.Metadata.Name), c.Spec.Resources.Requests.Storage
	bytes, err := size.Bytes()
	return errors.Join(err, shell("mkdir -p "+dir, fmt.Sprintf("mount -t tmpfs -o size=%d tmpfs %s", bytes, dir)),
		v.api.Do(ctx, http.MethodPost, "/api/v1/persistentvolumes", kube.Object{
			"metadata": kube.Object{"name": c.Metadata.Name},
			"spec": kube.Object{
				"capacity": kube.Object{"storage": size}, "accessModes": []string{"ReadWriteOnce"},
				"storageClassName": c.Spec.StorageClassName, "hostPath": kube.Object{"path": dir},
				"claimRef": kube.Object{"namespace": c.Metadata.Namespace, "name": c.Metadata.Name,
					"uid": c.Metadata.UID},
			},
		}, nil))
}

func (v volumes) expand(ctx context.Context, c kube.Claim) error {
	size := c.Spec.Resources.Requests.Storage
	bytes, err := size.Bytes()
	capacity := kube.Object{"capacity": kube.Object{"storage": size}}
	status := kube.Path(c.Metadata.Namespace, "persistentvolumeclaims", c.Metadata.Name) + "/status"
	return errors.Join(err, shell(fmt.Sprintf("mount -o remount,size=%d %s", bytes, v.path(c.Metadata.Name))),
		v.api.Do(ctx, http.MethodPatch, "/api/v1/persistentvolumes/"+c.Spec.VolumeName, kube.Object{"spec": capacity},
			nil),
		v.api.Do(ctx, http.MethodPatch, status, kube.Object{"status": capacity}, nil))
}

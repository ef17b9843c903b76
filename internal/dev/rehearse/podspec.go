package main

import (
	"context"
	"fmt"
	"net/http"
	"path"
	"strings"

	"headwater/internal/kube"
)

// A podObject has the fields of a pod that a node follows.
type podObject struct {
	Metadata kube.Metadata
	Spec     struct {
		Hostname, Subdomain, RestartPolicy, ServiceAccountName string
		TerminationGracePeriodSeconds                          int
		Containers                                             [1]containerSpec
		Volumes                                                []volumeSpec
	}
}

type containerSpec struct {
	Name, Image string
	Args        []string
	Env         []struct {
		Name, Value string
		ValueFrom   struct {
			FieldRef     struct{ FieldPath string }
			SecretKeyRef struct {
				Name, Key string
				Optional  bool
			}
		}
	}
	VolumeMounts                                []struct{ Name, MountPath string }
	StartupProbe, LivenessProbe, ReadinessProbe *probe
	TerminationMessagePolicy                    string
	Lifecycle                                   struct {
		PreStop struct{ Sleep struct{ Seconds int } }
	}
}

type volumeSpec struct {
	Name                  string
	Secret                struct{ SecretName string }
	ConfigMap             struct{ Name string }
	PersistentVolumeClaim struct{ ClaimName string }
	// Projected is only set for the volume with the credentials of the service account.
	Projected *struct{}
}

// An objectStore has the Secrets, ConfigMaps and tokens of a namespace.
type objectStore interface {
	Do(ctx context.Context, method, path string, body, result any) error
}

// read returns the keys of a Secret or a ConfigMap.
func (o *podObject) read(ctx context.Context, api objectStore, resource, name string) (map[string][]byte, error) {
	at := kube.Path(o.Metadata.Namespace, resource, name)
	if resource == "secrets" {
		var secret struct{ Data map[string][]byte }
		err := api.Do(ctx, http.MethodGet, at, nil, &secret)
		return secret.Data, err
	}
	var config struct{ Data map[string]string }
	err := api.Do(ctx, http.MethodGet, at, nil, &config)
	files := map[string][]byte{}
	for key, text := range config.Data {
		files[key] = []byte(text)
	}
	return files, err
}

// fillCommand sets the variables and arguments of a container. The kubelet does that at each start.
func (o *podObject) fillCommand(ctx context.Context, api objectStore, c *container) error {
	c.args, c.env = nil, []string{"KUBERNETES_SERVICE_HOST=" + hub, "KUBERNETES_SERVICE_PORT=" + apiPort}
	var variables []string
	for _, v := range o.Spec.Containers[0].Env {
		if ref := v.ValueFrom.SecretKeyRef; ref.Name != "" {
			secret, _ := o.read(ctx, api, "secrets", ref.Name) // a missing Secret has no keys
			value, found := secret[ref.Key]
			if !found && ref.Optional {
				continue
			} else if !found {
				return fmt.Errorf("couldn't find key %s in Secret %s", ref.Key, ref.Name)
			}
			v.Value = string(value)
		} else if v.ValueFrom.FieldRef.FieldPath == "metadata.name" {
			v.Value = o.Metadata.Name
		}
		c.env, variables = append(c.env, v.Name+"="+v.Value), append(variables, "$("+v.Name+")", v.Value)
	}
	for _, arg := range o.Spec.Containers[0].Args {
		c.args = append(c.args, strings.NewReplacer(variables...).Replace(arg))
	}
	return nil
}

// fillFiles gives a container the files of its volumes, and returns the claim for each folder that has one.
func (o *podObject) fillFiles(ctx context.Context, api objectStore, c *container) (_ map[string]string, err error) {
	volumes := map[string]volumeSpec{}
	for _, v := range o.Spec.Volumes {
		volumes[v.Name] = v
	}
	claims := map[string]string{}
	c.files, c.writable = map[string][]byte{}, nil
	for _, mount := range o.Spec.Containers[0].VolumeMounts {
		var files map[string][]byte
		switch v := volumes[mount.Name]; {
		case v.Secret.SecretName != "":
			files, err = o.read(ctx, api, "secrets", v.Secret.SecretName)
		case v.ConfigMap.Name != "":
			files, err = o.read(ctx, api, "configmaps", v.ConfigMap.Name)
		case v.Projected != nil:
			files, err = o.credentials(ctx, api)
		case v.PersistentVolumeClaim.ClaimName != "":
			claims[mount.MountPath] = v.PersistentVolumeClaim.ClaimName
			fallthrough
		default:
			c.writable = append(c.writable, mount.MountPath)
		}
		if err != nil {
			return nil, err
		}
		for key, data := range files {
			c.files[path.Join(mount.MountPath, key)] = data
		}
	}
	return claims, nil
}

// credentials returns the files with which a pod uses the API as its service account.
func (o *podObject) credentials(ctx context.Context, api objectStore) (map[string][]byte, error) {
	files, err := o.read(ctx, api, "configmaps", "kube-root-ca.crt")
	if err != nil {
		return nil, err
	}
	var issued struct{ Status struct{ Token string } }
	at := kube.Path(o.Metadata.Namespace, "serviceaccounts", o.Spec.ServiceAccountName) + "/token"
	err = api.Do(ctx, http.MethodPost, at, kube.Object{"spec": kube.Object{}}, &issued)
	files["token"], files["namespace"] = []byte(issued.Status.Token), []byte(o.Metadata.Namespace)
	return files, err
}

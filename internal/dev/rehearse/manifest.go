package main

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"go.yaml.in/yaml/v3"
)

// A manifest has the fields of Kubernetes' objects that a rehearsal follows.
type manifest struct {
	Kind     string
	Metadata struct{ Name string }
	Data     map[string]string
	Spec     struct {
		Replicas, MinReadySeconds, BackoffLimit int
		ServiceName                             string
		Template                                struct{ Spec podSpec }
	}
}

type podSpec struct {
	TerminationGracePeriodSeconds int
	Containers                    [1]containerSpec
	Volumes                       []struct {
		Name      string
		Secret    struct{ SecretName string }
		ConfigMap struct{ Name string }
	}
}

type containerSpec struct {
	Args []string
	Env  []struct {
		Name, Value string
		ValueFrom   struct {
			FieldRef     struct{ FieldPath string }
			SecretKeyRef struct{ Name, Key string }
		}
	}
	VolumeMounts                                []struct{ Name, MountPath string }
	StartupProbe, LivenessProbe, ReadinessProbe probe
	Lifecycle                                   struct {
		PreStop struct{ Sleep struct{ Seconds int } }
	}
}

type probe struct {
	HTTPGet                                         struct{ Path string }
	PeriodSeconds, TimeoutSeconds, FailureThreshold int
}

// A release has manifests by kind and name.
type release map[string]map[string]manifest

func parseRelease(text string) (release, error) {
	r := release{}
	for documents := yaml.NewDecoder(strings.NewReader(text)); ; {
		var document any
		if err := documents.Decode(&document); errors.Is(err, io.EOF) {
			return r, nil
		} else if err != nil {
			return nil, err
		}
		var m manifest
		b, err := json.Marshal(document) // JSON matches the names of fields in any case
		if err := errors.Join(err, json.Unmarshal(b, &m)); err != nil {
			return nil, err
		}
		if m.Kind == "Secret" {
			for key, encoded := range m.Data {
				if b, err = base64.StdEncoding.DecodeString(encoded); err != nil {
					return nil, err
				}
				m.Data[key] = string(b)
			}
		}
		if r[m.Kind] == nil {
			r[m.Kind] = map[string]manifest{}
		}
		r[m.Kind][m.Metadata.Name] = m
	}
}

// container returns what the kubelet would run for a pod of a StatefulSet or a Job.
func (r release) container(owner manifest, ordinal int) *container {
	name, pod := fmt.Sprint(owner.Metadata.Name, "-", ordinal), owner.Spec.Template.Spec
	c := &container{host: name, files: map[string][]byte{}}
	if owner.Spec.ServiceName != "" {
		c.host += "." + owner.Spec.ServiceName + ".default.svc.cluster.local"
	}
	var variables []string
	for _, v := range pod.Containers[0].Env {
		if ref := v.ValueFrom.SecretKeyRef; ref.Name != "" {
			v.Value = r["Secret"][ref.Name].Data[ref.Key]
		} else if v.ValueFrom.FieldRef.FieldPath == "metadata.name" {
			v.Value = name
		}
		c.env, variables = append(c.env, v.Name+"="+v.Value), append(variables, "$("+v.Name+")", v.Value)
	}
	for _, arg := range pod.Containers[0].Args {
		c.args = append(c.args, strings.NewReplacer(variables...).Replace(arg))
	}

	contents := map[string]map[string]string{}
	for _, v := range pod.Volumes {
		contents[v.Name] = r["Secret"][v.Secret.SecretName].Data
		if v.ConfigMap.Name != "" {
			contents[v.Name] = r["ConfigMap"][v.ConfigMap.Name].Data
		}
	}
	for _, mount := range pod.Containers[0].VolumeMounts {
		if contents[mount.Name] == nil {
			c.writable = append(c.writable, mount.MountPath)
		}
		for key, text := range contents[mount.Name] {
			c.files[path.Join(mount.MountPath, key)] = []byte(text)
		}
	}
	return c
}

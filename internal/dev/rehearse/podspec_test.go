package main

import (
	"context"
	"encoding/json"
	"errors"
	"path"
	"reflect"
	"testing"
)

// objects has objects in JSON by their names.
type objects map[string]string

func (o objects) Do(_ context.Context, _, at string, _, result any) error {
	return json.Unmarshal([]byte(o[path.Base(at)]), result)
}

func TestContainerOfPod(t *testing.T) {
	var pod podObject
	err := json.Unmarshal([]byte(`{"metadata": {"name": "g-1"}, "spec": {
		"volumes": [{"name": "v", "secret": {"secretName": "s"}},
			{"name": "d", "persistentVolumeClaim": {"claimName": "c"}}],
		"containers": [{
			"args": ["--name=$(POD)"],
			"volumeMounts": [{"name": "v", "mountPath": "/etc/s"}, {"name": "d", "mountPath": "/data"}],
			"env": [
				{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
				{"name": "KEY", "valueFrom": {"secretKeyRef": {"name": "s", "key": "key"}}},
				{"name": "NONE", "valueFrom": {"secretKeyRef": {"name": "s", "key": "none", "optional": true}}}
			]}]}}`), &pod)
	api, got := objects{"s": `{"data": {"key": "dmFsdWU="}}`}, &container{}
	claims, filesErr := pod.fillFiles(t.Context(), api, got)
	if err := errors.Join(err, filesErr, pod.fillCommand(t.Context(), api, got)); err != nil {
		t.Fatal(err)
	}
	got.env = got.env[2:] // the address of the API server
	want := &container{
		args: []string{"--name=g-1"}, env: []string{"POD=g-1", "KEY=value"},
		files: map[string][]byte{"/etc/s/key": []byte("value")}, writable: []string{"/data"},
	}
	if !reflect.DeepEqual(got, want) || claims["/data"] != "c" {
		t.Errorf("%+v with claims %v", got, claims)
	}
	if err := pod.fillCommand(t.Context(), objects{"s": "{}"}, got); err == nil {
		t.Error("the container starts without a key that it needs")
	}
}

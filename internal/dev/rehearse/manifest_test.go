package main

import (
	"reflect"
	"testing"
)

func TestContainerOfPod(t *testing.T) {
	r, err := parseRelease(`
{kind: Secret, metadata: {name: s}, data: {key: dmFsdWU=}}
---
kind: StatefulSet
metadata: {name: g}
spec:
  serviceName: pods
  template:
    spec:
      volumes: [{name: v, secret: {secretName: s}}]
      containers:
        - args: [--name=$(POD)]
          volumeMounts: [{name: v, mountPath: /etc/s}, {name: claim, mountPath: /data}]
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: KEY, valueFrom: {secretKeyRef: {name: s, key: key}}}`)
	want := &container{
		host: "g-1.pods.default.svc.cluster.local", args: []string{"--name=g-1"}, env: []string{"POD=g-1", "KEY=value"},
		files: map[string][]byte{"/etc/s/key": []byte("value")}, writable: []string{"/data"},
	}
	if got := r.container(r["StatefulSet"]["g"], 1); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, %v", got, err)
	}
}

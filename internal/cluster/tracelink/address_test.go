package tracelink

import (
	"strings"
	"testing"
)

func TestOnlyPublicAddressesAreGlobal(t *testing.T) {
	for want, namespaces := range map[bool]string{
		true: `https://api.shop.com http://fines.example:8080 https://api.shop.de http://203.0.113.7
			kafka://a.shop.net:9092,b.shop.net:9092 http://[2001:db8::1]:81`,
		false: `kafka http://localhost:8080 http://127.0.0.1 http://[::1]:81 http://10.1.2.3 http://100.64.0.9
			http://0.0.0.0:5000 http://orders http://orders.shop http://orders.eu http://orders.shop.svc.cluster.local
			http://orders.shop.svc.k8s.shop.com http://host.docker.internal kafka://kafka-0.brokers.kafka:9092`,
	} {
		for namespace := range strings.FieldsSeq(namespaces) {
			if IsGlobal(namespace) != want {
				t.Errorf("IsGlobal(%s) = %t", namespace, !want)
			}
		}
	}
}

func TestAddressesFindTheMostSpecificRoute(t *testing.T) {
	book := newMatcher(nil, nil, Rules{}).addresses
	for _, route := range []string{"GET /a/{x}", "GET /a/new", "GET /a/{x}/{y}", "GET /a/b/{y}", "GET /{page}"} {
		book.add(Name{Namespace: "http://shop.example", Name: route}, &matchedEnd{End: End{Route: route}})
	}
	for path, want := range map[string]string{
		"GET /a/{id}": "GET /a/{x}", "GET /a/ann": "GET /a/{x}", "GET /a/new": "GET /a/new",
		"GET /a/b/c": "GET /a/b/{y}", "GET /a/c/c": "GET /a/{x}/{y}", "POST /a/new": "", "GET /about": "",
	} {
		got := ""
		for _, e := range book.find(Name{Namespace: "https://shop.example", Name: path}) {
			got += e.Route
		}
		if got != want {
			t.Errorf("%s finds %q, want %q", path, got, want)
		}
	}
}

// Package kube is a small client for the Kubernetes API. It has the few calls and fields that a rollout needs, for
// which client-go would be the largest dependency of the binary.
package kube

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"time"
)

// A Client sends requests to an API server.
type Client struct {
	url  string
	http *http.Client
	// tokenFile is read for each request, because the kubelet replaces it.
	tokenFile string
}

// accountDir is where a pod has the credentials of its service account.
const accountDir = "/var/run/secrets/kubernetes.io/serviceaccount/"

// InCluster returns a client with the service account of the pod in which the process runs.
func InCluster() (*Client, error) {
	host, port := os.Getenv("KUBERNETES_SERVICE_HOST"), os.Getenv("KUBERNETES_SERVICE_PORT")
	if host == "" || port == "" {
		return nil, errors.New("not running in a Kubernetes pod: KUBERNETES_SERVICE_HOST is not set")
	}
	return New("https://"+net.JoinHostPort(host, port), accountDir+"ca.crt", accountDir+"token")
}

// New returns a client for the API server at a URL.
func New(url, caFile, tokenFile string) (*Client, error) {
	ca, err := os.ReadFile(caFile)
	if err != nil {
		return nil, fmt.Errorf("read the certificate of the Kubernetes API server: %w", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(ca) {
		return nil, fmt.Errorf("%s contains no certificate", caFile)
	}
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true}
	return &Client{url, &http.Client{Transport: transport, Timeout: 30 * time.Second}, tokenFile}, nil
}

// An Error is a refusal by the API server.
type Error struct {
	Code    int
	Message string
}

func (e *Error) Error() string { return e.Message }

// HasCode reports whether err is a refusal with an HTTP status.
func HasCode(err error, code int) bool {
	refusal, ok := errors.AsType[*Error](err)
	return ok && refusal.Code == code
}

// Do sends a request with a body in JSON, and decodes the response into result. Both may be nil. The body of a PATCH
// is a JSON merge patch.
func (c *Client) Do(ctx context.Context, method, path string, body, result any) error {
	token, err := os.ReadFile(c.tokenFile)
	if err != nil {
		return fmt.Errorf("read the token for the Kubernetes API server: %w", err)
	}
	var encoded []byte
	if body != nil {
		if encoded, err = json.Marshal(body); err != nil {
			return err
		}
	}
	request, err := http.NewRequestWithContext(ctx, method, c.url+path, bytes.NewReader(encoded))
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+string(bytes.TrimSpace(token)))
	request.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	}

	response, err := c.http.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }() // it is only read
	text, err := io.ReadAll(response.Body)
	switch {
	case err != nil:
		return err
	case response.StatusCode >= http.StatusMultipleChoices:
		refusal := &Error{Message: fmt.Sprintf("%s %s: %s", method, path, response.Status)}
		_ = json.Unmarshal(text, refusal) // a proxy's answer has no better message
		refusal.Code = response.StatusCode
		return refusal
	case result == nil:
		return nil
	}
	return json.Unmarshal(text, result)
}

// Get reads an object.
func (c *Client) Get(ctx context.Context, path string, result any) error {
	return c.Do(ctx, http.MethodGet, path, nil, result)
}

// Path returns the path of an object, such as one of the resource "pods".
func Path(namespace, resource, name string) string {
	group := "/api/v1"
	if resource == "statefulsets" {
		group = "/apis/apps/v1"
	}
	return group + "/namespaces/" + namespace + "/" + resource + "/" + name
}

// An Object is the body of a request.
type Object = map[string]any

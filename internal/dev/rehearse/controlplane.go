package main

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"headwater/internal/kube"
)

const apiPort = "6443"

// A controlPlane is Kubernetes' own etcd, API server, controller manager and scheduler.
type controlPlane struct {
	*kube.Client
	// kubeconfig is the file with which Helm connects as an administrator.
	kubeconfig string
}

// startControlPlane starts the programs, which end with the rehearsal. Their data and logs are in dir.
func startControlPlane(ctx context.Context, dir string) (*controlPlane, error) {
	in := func(name string) string { return filepath.Join(dir, name) }
	url, ca, admin := "https://"+hub+":"+apiPort, in("certificates/apiserver.crt"), rand.Text()

	// The API server signs the tokens of service accounts with this key, and makes its own certificate.
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	keyBlock := &pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}
	for name, text := range map[string]string{
		"accounts.key": string(pem.EncodeToMemory(keyBlock)),
		"admin.token":  admin,
		"tokens.csv":   admin + ",admin,admin,system:masters\n",
		"kubeconfig": fmt.Sprintf(`{apiVersion: v1, kind: Config, current-context: c,
			clusters: [{name: c, cluster: {server: %q, certificate-authority: %q}}],
			users: [{name: u, user: {token: %q}}], contexts: [{name: c, context: {cluster: c, user: u}}]}`,
			url, ca, admin),
	} {
		err = errors.Join(err, os.MkdirAll(dir, 0o700), os.WriteFile(in(name), []byte(text), 0o600))
	}
	err = errors.Join(err, daemon(dir, "etcd --unsafe-no-fsync --data-dir="+in("etcd")),
		daemon(dir, "kube-apiserver --etcd-servers=http://127.0.0.1:2379 --authorization-mode=RBAC",
			"--bind-address="+hub, "--advertise-address="+hub, "--secure-port="+apiPort,
			"--cert-dir="+in("certificates"), "--token-auth-file="+in("tokens.csv"),
			"--service-cluster-ip-range=10.99.128.0/20 --service-account-issuer="+url,
			"--service-account-key-file="+in("accounts.key"), "--service-account-signing-key-file="+in("accounts.key"),
			"--kubelet-preferred-address-types=InternalIP --disable-admission-plugins=TaintNodesByCondition"))
	if err != nil {
		return nil, err
	}

	p := &controlPlane{kubeconfig: in("kubeconfig")}
	if err := await(ctx, func() (err error) {
		if p.Client, err = kube.New(url, ca, in("admin.token")); err != nil {
			return err
		}
		return p.Get(ctx, "/readyz", nil)
	}); err != nil {
		return nil, fmt.Errorf("start the API server: %w", err)
	}

	// The node sends no heartbeats, so nothing must watch for them.
	common := "--leader-elect=false --secure-port=0 --kubeconfig=" + p.kubeconfig
	return p, errors.Join(daemon(dir, "kube-scheduler", common),
		daemon(dir, "kube-controller-manager --controllers=*,-nodelifecycle --root-ca-file="+ca, common))
}

// daemon starts a command whose arguments have no spaces.
func daemon(logDir string, command ...string) error {
	words := strings.Fields(strings.Join(command, " "))
	output, err := os.Create(filepath.Join(logDir, words[0]+".log"))
	if err != nil {
		return err
	}
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Stdout, cmd.Stderr = output, output
	return errors.Join(cmd.Start(), output.Close())
}

// list returns the objects of a collection.
func list[T any](ctx context.Context, p *controlPlane, path string) ([]T, error) {
	var all struct{ Items []T }
	err := p.Get(ctx, path, &all)
	return all.Items, err
}

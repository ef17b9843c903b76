// Package kafkatest runs tests against Apache Kafka: [Start] starts a broker on this machine.
package kafkatest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"headwater/internal/testkit/freeport"
	"headwater/internal/testkit/longtest"
)

// Users that SASL listeners know, and their password. One authenticates with PLAIN, the other with SCRAM-SHA-256 or
// SCRAM-SHA-512.
const (
	PlainUser = "plain-user"
	ScramUser = "scram-user"
	Password  = "a secret"
)

// A Broker is a Kafka cluster of one broker.
type Broker struct {
	// Address is where the broker listens without TLS and SASL, and SecureAddress where it requires both.
	Address, SecureAddress string
	// CA is a PEM file with the authority that issued the broker's certificate.
	CA string
	// KDC is nil if MIT Kerberos is not installed.
	KDC *KDC
	dir string

	mu      sync.Mutex // guards the fields below
	process *exec.Cmd
	alive   io.Closer // the broker is killed when this is closed
	output  bytes.Buffer
}

// Start starts a broker that runs until the end of the test. The test is skipped if Java or Maven are missing; a full or long one
// fails then.
func Start(t testing.TB) *Broker {
	t.Helper()
	b, err := Open()
	if err != nil {
		Unavailable(t, err)
	}
	t.Cleanup(b.Close)
	return b
}

// Unavailable skips a test because there is no broker, or fails it if tests are full or long.
func Unavailable(t testing.TB, err error) {
	t.Helper()
	if longtest.Full() {
		t.Fatalf("no Kafka broker: %v", err)
	}
	t.Skipf("NOT TESTED with Apache Kafka, which needs Java and Maven: %v", err)
}

// Open is Start for several tests, which share the broker. The caller closes it.
func Open() (*Broker, error) {
	for _, tool := range []string{"java", "mvn"} {
		if _, err := exec.LookPath(tool); err != nil {
			return nil, err
		}
	}
	lib, err := jars()
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "kafkatest-")
	if err != nil {
		return nil, err
	}
	b := &Broker{dir: dir, CA: filepath.Join(dir, "ca.pem")}
	if err = b.configure(lib); err == nil {
		err = b.Restart()
	}
	if err != nil {
		b.Close()
		return nil, err
	}
	return b, nil
}

// configure writes the broker's configuration and formats its storage.
func (b *Broker) configure(lib string) error {
	if err := writeCertificate(b.dir, b.CA); err != nil {
		return err
	}
	var ports [4]string
	var err error
	for i := range ports {
		if ports[i], err = freeport.Next(); err != nil {
			return err
		}
	}
	b.Address, b.SecureAddress = ports[0], ports[1]
	settings := map[string]string{
		"node.id":                        "1",
		"process.roles":                  "broker,controller",
		"controller.quorum.voters":       "1@" + ports[2],
		"controller.listener.names":      "CONTROLLER",
		"listeners":                      "PLAINTEXT://" + ports[0] + ",SASL_SSL://" + ports[1] + ",CONTROLLER://" + ports[2],
		"listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT",
		"log.dirs":                       filepath.Join(b.dir, "data"),
		"ssl.keystore.type":              "PEM",
		"ssl.keystore.location":          filepath.Join(b.dir, "server.pem"),
		"sasl.enabled.mechanisms":        "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER",
		"listener.name.sasl_ssl.plain.sasl.jaas.config": fmt.Sprintf(
			`org.apache.kafka.common.security.plain.PlainLoginModule required user_%s="%s";`, PlainUser, Password),
		"listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config": "org.apache.kafka.common.security.scram.ScramLoginModule required;",
		"listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config": "org.apache.kafka.common.security.scram.ScramLoginModule required;",
		"listener.name.sasl_ssl.oauthbearer.sasl.jaas.config": "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule " +
			`required unsecuredLoginStringClaim_sub="broker";`,
		// The defaults are for large clusters.
		"auto.create.topics.enable":                "false",
		"offsets.topic.replication.factor":         "1",
		"offsets.topic.num.partitions":             "1",
		"transaction.state.log.replication.factor": "1",
		"transaction.state.log.min.isr":            "1",
		"group.initial.rebalance.delay.ms":         "0",
		"log.cleaner.backoff.ms":                   "500",
		"log.cleaner.dedupe.buffer.size":           "10485760",
		// A broker that was killed is not accepted again before its session has ended.
		"broker.session.timeout.ms":    "1000",
		"broker.heartbeat.interval.ms": "100",
	}
	if b.KDC, err = startKDC(b.dir, ports[3]); err != nil {
		return err
	}
	if b.KDC != nil {
		b.KDC.configure(settings)
	}
	var properties strings.Builder
	for _, k := range slices.Sorted(maps.Keys(settings)) {
		fmt.Fprintf(&properties, "%s=%s\n", k, settings[k])
	}
	if err := os.WriteFile(filepath.Join(b.dir, "server.properties"), []byte(properties.String()), 0o600); err != nil {
		return err
	}
	if err := os.Symlink(lib, filepath.Join(b.dir, "lib")); err != nil {
		return err
	}
	args := b.java("kafka.tools.StorageTool", "format", "--cluster-id", "kafkatest-cluster-0000", "--config", "server.properties")
	for _, mechanism := range []string{"SCRAM-SHA-256", "SCRAM-SHA-512"} {
		args = append(args, "--add-scram", fmt.Sprintf("%s=[name=%s,password=%s]", mechanism, ScramUser, Password))
	}
	format := exec.Command(args[0], args[1:]...)
	format.Dir = b.dir
	if out, err := format.CombinedOutput(); err != nil {
		return fmt.Errorf("format the storage of Kafka: %w\n%s", err, out)
	}
	return nil
}

// java returns a command line that runs a class of the broker. The options make it start faster.
func (b *Broker) java(class string, args ...string) []string {
	return append([]string{"java", "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", "lib/*",
		"-Dorg.slf4j.simpleLogger.defaultLogLevel=warn", "-Djava.security.krb5.conf=krb5.conf", class}, args...)
}

// supervised returns a command that is killed when its standard input is closed, also because the test has ended in any way.
func supervised(args ...string) *exec.Cmd {
	return exec.Command("sh", append([]string{"-c", `"$@" & cat >/dev/null; kill -9 $!`, "sh"}, args...)...)
}

// Kill ends the broker at once, as a crash would.
func (b *Broker) Kill() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.kill()
}

func (b *Broker) kill() {
	if b.process != nil {
		_ = b.alive.Close()
		_ = b.process.Wait() // it was killed, which is an error
		b.process = nil
	}
}

// Restart kills the broker, if it runs, and starts it with the same data and addresses. It returns once the broker
// serves.
func (b *Broker) Restart() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.kill()
	b.process = supervised(b.java("kafka.Kafka", "server.properties")...)
	b.output.Reset()
	b.process.Dir, b.process.Stdout, b.process.Stderr = b.dir, &b.output, &b.output
	alive, err := b.process.StdinPipe()
	if err != nil {
		return err
	}
	b.alive = alive
	if err := b.process.Start(); err != nil {
		b.process = nil
		return err
	}
	if err := waitUntilServing(b.Address); err != nil {
		b.kill()
		return fmt.Errorf("start a Kafka broker: %w\n%s", err, b.output.String())
	}
	return nil
}

// waitUntilServing waits until a broker is registered with its controller, so that it can have topics.
func waitUntilServing(address string) error {
	client, err := kgo.NewClient(kgo.SeedBrokers(address))
	if err != nil {
		return err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	for {
		found, err := kadm.NewClient(client).BrokerMetadata(ctx)
		if err == nil && len(found.Brokers) > 0 {
			return nil
		}
		select {
		case <-time.After(50 * time.Millisecond):
		case <-ctx.Done():
			return errors.Join(ctx.Err(), err)
		}
	}
}

// Close ends the broker and deletes its data.
func (b *Broker) Close() {
	b.Kill()
	if b.KDC != nil {
		b.KDC.stop()
	}
	_ = os.RemoveAll(b.dir)
}

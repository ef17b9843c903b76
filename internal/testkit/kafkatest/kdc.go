package kafkatest

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

// Principal is known to the KDC, with Password and with the keys in its keytab.
const Principal = "headwater/eu@" + realm

const realm = "HEADWATER.TEST"

// A KDC is a server of MIT Kerberos on loopback.
type KDC struct {
	// Config is its krb5.conf, and Keytab has the keys of Principal and of the broker.
	Config, Keytab string
	stop           func()
}

// krb5Conf configures the KDC and its clients, given its address and folder.
const krb5Conf = `[libdefaults]
default_realm = ` + realm + `
dns_lookup_kdc = false
dns_lookup_realm = false
dns_canonicalize_hostname = false
udp_preference_limit = 1
[kdcdefaults]
kdc_listen = %[1]s
kdc_tcp_listen = %[1]s
[realms]
` + realm + ` = {
  kdc = %[1]s
  database_name = %[2]s/principals
  key_stash_file = %[2]s/stash
}
[logging]
default = FILE:%[2]s/kdc.log
`

// kdcTimeout is how long a KDC may take to start.
const kdcTimeout = 30 * time.Second

// startKDC starts a KDC with its files in a folder. It returns nil if MIT Kerberos is not installed.
func startKDC(dir, address string) (*KDC, error) {
	for _, tool := range []string{"krb5kdc", "kdb5_util", "kadmin.local"} {
		if _, missing := exec.LookPath(tool); missing != nil {
			return nil, nil
		}
	}
	k := &KDC{Config: filepath.Join(dir, "krb5.conf"), Keytab: filepath.Join(dir, "keytab")}
	if err := os.WriteFile(k.Config, fmt.Appendf(nil, krb5Conf, address, dir), 0o600); err != nil {
		return nil, err
	}
	env := append(os.Environ(), "KRB5_CONFIG="+k.Config, "KRB5_KDC_PROFILE="+k.Config)
	for _, args := range [][]string{
		{"kdb5_util", "create", "-s", "-P", Password},
		{"kadmin.local", "addprinc", "+requires_preauth", "-pw", Password, Principal},
		{"kadmin.local", "addprinc", "-randkey", "kafka/127.0.0.1"},
		{"kadmin.local", "ktadd", "-k", k.Keytab, "-norandkey", Principal, "kafka/127.0.0.1"},
	} {
		cmd := exec.Command(args[0], args[1:]...)
		cmd.Env = env
		if out, err := cmd.CombinedOutput(); err != nil {
			return nil, fmt.Errorf("%s: %w\n%s", args, err, out)
		}
	}
	cmd := supervised("krb5kdc", "-n")
	cmd.Env = env
	alive, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	k.stop = func() {
		_ = alive.Close()
		_ = cmd.Wait() // it was killed, which is an error
	}
	for began := time.Now(); ; time.Sleep(10 * time.Millisecond) {
		conn, err := net.Dial("tcp", address)
		if err == nil {
			return k, conn.Close()
		}
		if time.Since(began) > kdcTimeout {
			k.stop()
			return nil, fmt.Errorf("start a KDC: %w", err)
		}
	}
}

// configure adds Kerberos to the settings of a broker.
func (k *KDC) configure(settings map[string]string) {
	settings["sasl.enabled.mechanisms"] += ",GSSAPI"
	settings["sasl.kerberos.service.name"] = "kafka"
	settings["listener.name.sasl_ssl.gssapi.sasl.jaas.config"] = fmt.Sprintf(
		`com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true keyTab="%s" principal="kafka/127.0.0.1@%s";`,
		k.Keytab, realm)
}

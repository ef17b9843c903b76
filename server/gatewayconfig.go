package server

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"headwater/gateway"
	"headwater/gateway/catalog"
	"headwater/internal/memory"
)

// A GatewayConfig has the settings of a gateway.
type GatewayConfig struct {
	Listen        string    `yaml:"listen"`
	Data          string    `yaml:"data"`
	Name          string    `yaml:"name"`
	Serves        string    `yaml:"serves"`
	Raft          string    `yaml:"raft"`
	First         Peers     `yaml:"first"`
	TLS           TLSConfig `yaml:"tls"`
	Answers       Size      `yaml:"answers"`
	Timeout       Duration  `yaml:"timeout"`
	Introspection Bool      `yaml:"introspection"`
	AllowOrigin   Origins   `yaml:"allowOrigin"`
	Patience      Duration  `yaml:"patience"`
	LogLevel      string    `yaml:"logLevel"`

	AtlasClusters AtlasClusters `yaml:"atlasClusters"`

	KafkaConfig   `yaml:",inline"`
	FeedConfig    `yaml:",inline"`
	NotifyConfig  `yaml:",inline"`
	AccessConfig  `yaml:",inline"`
	ClusterConfig `yaml:",inline"`
}

// DefaultGatewayConfig returns the default settings.
func DefaultGatewayConfig() GatewayConfig {
	return GatewayConfig{Listen: "127.0.0.1:8080", Data: "headwater-gateway", Name: "g1", Raft: "127.0.0.1:8090",
		Answers: Size(memory.GatewayAnswers.Bytes()), Timeout: Duration(10 * time.Second), Introspection: true, Patience: Duration(3 * time.Second), LogLevel: "info", KafkaConfig: KafkaConfig{Topic: gateway.DefaultTopic},
		NotifyConfig: defaultNotifyConfig()}
}

func (c *GatewayConfig) settings() []setting {
	access := append(c.AccessConfig.settings(), c.ClusterConfig.settings()...)
	access = append(access, c.NotifyConfig.settings()...)
	kafka := append(c.streamSettings(), c.connectionSettings()...)
	return append(append(append(kafka, c.TLS.settings()...), access...), []setting{
		{"listen", "`address` to listen on", (*Text)(&c.Listen)},
		{"data", "`directory` for the Headwater catalog; created if it does not exist", (*Text)(&c.Data)},
		{"name", "unique `name` of this gateway; it cannot be changed later", (*Text)(&c.Name)},
		{"serves", "`URL` at which other gateways reach this gateway (default: http:// followed by the listen address)", (*Text)(&c.Serves)},
		{"raft", "Raft `address` at which other gateways reach this gateway", (*Text)(&c.Raft)},
		{"first",
			"initial `gateways`, as comma-separated NAME=RAFT=URL entries; the list must be identical on every " +
				"gateway (default: only this gateway). Use - for a gateway that will join later", &c.First},
		{"answers", "memory `size` of the answer cache; 0 disables the cache", &c.Answers},
		{"timeout", "maximum `duration` of a query", &c.Timeout},
		originsSetting(&c.AllowOrigin),
		introspectionSetting(&c.Introspection),
		c.AtlasClusters.setting(),
		c.FeedConfig.setting(),
		{"patience", "`duration` to wait for a region before answering without it and reporting a gap", &c.Patience},
		{"log-level", "log `level`: debug, info, warn or error", (*Text)(&c.LogLevel)},
	}...)
}

func (c *GatewayConfig) check() error {
	switch {
	case c.Listen == "":
		return errors.New("listen: must not be empty; use an address like 127.0.0.1:8080")
	case c.Data == "":
		return errors.New("data: must not be empty; use the path of a folder")
	case c.Name == "":
		return errors.New("name: must not be empty; each gateway needs a unique name")
	case c.Raft == "":
		return errors.New("raft: must not be empty; use an address like 127.0.0.1:8090")
	case c.Timeout <= 0:
		return fmt.Errorf("timeout: must be positive, not %s", c.Timeout.String())
	case c.Patience <= 0:
		return fmt.Errorf("patience: must be positive, not %s", c.Patience.String())
	}
	return cmp.Or(c.TLS.check(), c.KafkaConfig.check(), c.FeedConfig.check(false), c.NotifyConfig.check(false))
}

// Peers are gateways, written NAME=RAFT=URL and separated by commas. None is set for "-".
type Peers struct {
	List []catalog.Peer
	None bool
}

// Set reads a list of gateways.
func (p *Peers) Set(s string) error {
	*p = Peers{None: s == "-"}
	if p.None || s == "" {
		return nil
	}
	for part := range strings.SplitSeq(s, ",") {
		fields := strings.SplitN(strings.TrimSpace(part), "=", 3)
		if len(fields) != 3 {
			return fmt.Errorf("%q is not NAME=RAFT=URL", part)
		}
		p.List = append(p.List, catalog.Peer{Name: fields[0], Address: fields[1], URL: fields[2]})
	}
	return nil
}

func (p *Peers) String() string {
	if p.None {
		return "-"
	}
	parts := make([]string, len(p.List))
	for i, peer := range p.List {
		parts[i] = peer.Name + "=" + peer.Address + "=" + peer.URL
	}
	return strings.Join(parts, ",")
}

// UnmarshalText parses them in a YAML file.
func (p *Peers) UnmarshalText(b []byte) error { return p.Set(string(b)) }

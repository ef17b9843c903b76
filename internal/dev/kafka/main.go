// Command kafka runs the Kafka broker of the tests until its standard input ends. It reads the commands kill, restart
// and topic NAME, which creates one.
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"
	"strings"

	"headwater/broker"
	"headwater/internal/testkit/kafkatest"
)

func main() {
	b, err := kafkatest.Open()
	if err != nil {
		log.Fatal(err)
	}
	defer b.Close()
	fmt.Printf("broker %s\nwith TLS and SASL %s, CA %s\n", b.Address, b.SecureAddress, b.CA)
	if b.KDC != nil {
		fmt.Printf("Kerberos %s, %s, %s\n", kafkatest.Principal, b.KDC.Keytab, b.KDC.Config)
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		if err := do(b, lines.Text()); err != nil {
			fmt.Println(err)
		} else {
			fmt.Println("ok")
		}
	}
}

func do(b *kafkatest.Broker, line string) error {
	switch command, name, _ := strings.Cut(line, " "); command {
	case "kill":
		b.Kill()
		return nil
	case "restart":
		return b.Restart()
	case "topic":
		cluster := broker.Cluster{Addresses: []string{b.Address}}
		return cluster.EnsureTopic(context.Background(), broker.Topic{Name: name, Partitions: 1})
	}
	return fmt.Errorf("%q is none of kill, restart and topic NAME", line)
}

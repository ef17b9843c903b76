package kafkatest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// version is the release of Apache Kafka that tests run against.
const version = "3.9.1"

// project is a Maven project that depends on the broker, and on a logger that writes to standard error.
const project = `<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>headwater</groupId><artifactId>kafkatest</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>` + version + `</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
  </dependencies>
</project>
`

// jars returns the folder with the broker's jars. The first call on a machine has Maven download them into the user's
// cache folder.
func jars() (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, "headwater", "kafka-"+version)
	if _, err := os.Stat(dir); err == nil {
		return dir, nil
	}
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return "", err
	}
	// Tests of several packages may download at once. The first to finish provides the folder.
	work, err := os.MkdirTemp(filepath.Dir(dir), "download-")
	if err != nil {
		return "", err
	}
	defer func() { _ = os.RemoveAll(work) }()
	pom := filepath.Join(work, "pom.xml")
	if err := os.WriteFile(pom, []byte(project), 0o644); err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	lib := filepath.Join(work, "lib")
	out, err := exec.CommandContext(ctx, "mvn", "--quiet", "--batch-mode", "--file", pom,
		"dependency:copy-dependencies", "-DincludeScope=runtime", "-DoutputDirectory="+lib).CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("download Kafka %s with Maven: %w\n%s", version, err, strings.TrimSpace(string(out)))
	}
	if err := os.Rename(lib, dir); err != nil {
		if _, existing := os.Stat(dir); existing != nil {
			return "", errors.Join(err, existing)
		}
	}
	return dir, nil
}

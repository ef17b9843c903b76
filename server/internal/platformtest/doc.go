// Package platformtest tests servers with a small platform that all kinds of sources report at once. It has only tests.
package platformtest

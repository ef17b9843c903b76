package kafkatest

import (
	"encoding/base64"
	"fmt"
	"time"
)

// Token returns a token for OAUTHBEARER. The broker checks its claims, and needs no signature.
func Token(expires time.Time) string {
	encode := base64.RawURLEncoding.EncodeToString
	return encode([]byte(`{"alg":"none"}`)) + "." + encode(fmt.Appendf(nil, `{"sub":"headwater","exp":%d}`, expires.Unix())) + "."
}

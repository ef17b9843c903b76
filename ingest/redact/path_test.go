package redact

import (
	"math/rand/v2"
	"testing"
)

func TestPath(t *testing.T) {
	for path, want := range map[string]string{
		"/readers/ann@home.example/loans":                  "/readers/*/loans",
		"/readers/ann%2Bx%40home.example":                  "/readers/*",
		"/bot42:madeUp-madeUpValue/getMe":                  "/*/getMe",
		"/services/T01234567/B01234567/madeupmadeupmadeup": "/services/*/*/*",
		"/services/T01234567/*/madeupmadeupmadeup":         "/services/*/*/*",
		"/webhook/madeUPvalueForATest":                     "/webhook/*",
		"/share/xKqPzRtWbNmLcVhJdGfS":                      "/share/*",
		"/reset/ab/c1-00112233445566778899aabbccddeeff":    "/reset/ab/*",
	} {
		if got := Path(path, "*"); got != want {
			t.Errorf("Path(%q) = %q, want %q", path, got, want)
		}
	}
	for _, path := range []string{"/@scope/name", "/logo@2x.png", "/getHTTPResponseHeaders", "/webhooks/subscription-created-v2",
		"/token/refreshAccessToken", "/v1/documents:batchGetByName", "/reports/q3-2025-sales-by-b2b", "/reset/{passwordResetToken}",
		"/exportToPDFAndCSV", "/lib.v1.LoanService/ListOverdueLoans"} {
		if got := Path(path, "*"); got != path {
			t.Errorf("Path(%q) = %q, want it unchanged", path, got)
		}
	}
}

func TestPathFindsRandomTokens(t *testing.T) {
	const alphabet, tokens = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_", 1000
	random := rand.New(rand.NewPCG(1, 2))
	missed := 0
	for range tokens {
		token := make([]byte, 22+random.IntN(20))
		for i := range token {
			token[i] = alphabet[random.IntN(len(alphabet))]
		}
		if Path(string(token), "*") != "*" {
			missed++
		}
	}
	if missed > tokens/100 {
		t.Errorf("%d of %d tokens were missed", missed, tokens)
	}
}

func TestPathFindsTokensOfLetters(t *testing.T) {
	const tokens = 1000
	random := rand.New(rand.NewPCG(3, 4))
	for before, allowed := range map[string]int{"/reset/": tokens / 20, "/share/": tokens / 4} {
		missed := 0
		for i := range tokens {
			token := make([]byte, 20+random.IntN(20))
			for j := range token {
				token[j] = "aA"[i%2] + byte(random.IntN(26))
			}
			if Path(before+string(token), "*") != before+"*" {
				missed++
			}
		}
		if missed > allowed {
			t.Errorf("%s: %d of %d tokens were missed", before, missed, tokens)
		}
	}
	for _, path := range []string{"/reset/confirmationrequired", "/internationalization", "/zahlungsverkehrskonto", "/token/refreshaccesstoken"} {
		if got := Path(path, "*"); got != path {
			t.Errorf("Path(%q) = %q, want it unchanged", path, got)
		}
	}
}

package rollout

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"headwater/internal/kube"
	"headwater/member"
)

// stateOf returns a Set with a pod for each word. A pod is outdated if its word has o, and otherwise up to date. It is
// ready unless the word has s for starting, t for trouble or x for stopping. p is the primary, k has another token, and
// j has just got ready.
func stateOf(component string, replicas int, pods string) *state {
	s := &state{Set: Set{Name: "r", Component: component, Replicas: replicas}}
	s.live.Spec.MinReadySeconds, s.live.Status.UpdateRevision = 35, "new"
	for i, word := range strings.Fields(pods) {
		has := func(letters string) bool { return strings.ContainsAny(word, letters) }
		p := pod{name: fmt.Sprint(i), ordinal: i, outdated: has("o"), stopping: has("x"), ready: !has("stx")}
		p.answer = answer{primary: has("p"), otherToken: has("k")}
		if has("t") {
			p.trouble = "it crashes"
		}
		if !has("j") {
			p.readyFor = time.Hour
		}
		s.pods = append(s.pods, p)
	}
	return s
}

func (s step) String() string {
	var names []string
	for _, p := range s.replace {
		names = append(names, p.name)
	}
	switch {
	case len(names) > 0:
		return "replace " + strings.Join(names, " ")
	case s.stuck:
		return "stuck: " + s.awaits
	case s.awaits != "":
		return "wait: " + s.awaits
	}
	return "done"
}

func TestOrderOfPods(t *testing.T) {
	for pods, want := range map[string]string{
		"o o o":    "replace 2",
		"o o op":   "replace 1",
		"op n n":   "replace 0",
		"ot ot ot": "replace 2 1 0",
		"ot op o":  "replace 0",
		"o ok o":   "replace 1",
		"ot ot nt": "replace 1 0",
		"nt op o":  "stuck: 0 is not running: it crashes",
		"o o ns":   "wait: 2 is not ready",
		"o o ox":   "wait: 2 is not ready",
		"o o nj":   "wait: 2 has only just got ready",
		"op ns ns": "wait: 1 is not ready",
		"nj n n":   "done",
		"nt n n":   "stuck: 0 is not running",
	} {
		if got := stateOf(regionComponent, 3, pods).next(false).String(); !strings.HasPrefix(got, want) {
			t.Errorf("%s: %s, want %s", pods, got, want)
		}
	}
	if got := stateOf(regionComponent, 3, "op o n").next(true).String(); got != "replace 1 0" {
		t.Errorf("with downtime: %s", got)
	}
}

func TestUnchangedPodsNeedOnlyAMajority(t *testing.T) {
	for pods, want := range map[string]string{"nt n n": "done", "nt nt n": "stuck", "n n n ns ns": "wait"} {
		s := stateOf(gatewayComponent, 3, pods)
		s.live.Status.CurrentRevision = "new"
		if got := s.next(false).String(); !strings.HasPrefix(got, want) {
			t.Errorf("%s: %s, want %s", pods, got, want)
		}
	}
}

func TestKubernetesResumesOnlyIfItStopsNothing(t *testing.T) {
	for pods, want := range map[string]bool{
		"o o nt": true, "nt n n": true, "nt o o": false, "o nt o": false, "o n n": false,
	} {
		if got := stateOf(regionComponent, 3, pods).isSafeToResume(); got != want {
			t.Errorf("%s: %t", pods, got)
		}
	}
}

func TestRefusals(t *testing.T) {
	for _, c := range []struct {
		component     string
		replicas      int
		pods          string
		allowDowntime bool
		want          string
	}{
		{regionComponent, 3, "t t t", false, "<nil>"},
		{regionComponent, 3, "k k k", false, "'OLD NEW'"},
		{regionComponent, 3, "k k k", true, "<nil>"},
		{gatewayComponent, 3, "n n k", false, "<nil>"},
		{regionComponent, 5, "k k k", true, "separate upgrade"},
		{regionComponent, 5, "t n n", false, "<nil>"},
		{regionComponent, 3, "t", true, "cannot change while 0 is not running"},
		{regionComponent, 3, "n n n t t", false, "<nil>"},
		{gatewayComponent, 3, "n s n n n", false, "cannot change while 1 is not ready"},
	} {
		got := fmt.Sprint(stateOf(c.component, c.replicas, c.pods).checkPods(c.allowDowntime))
		if !strings.Contains(got, c.want) {
			t.Errorf("%+v: %s", c, got)
		}
	}
}

func TestTroubleOfPods(t *testing.T) {
	container := func(status string) string { return `{"status": {"containerStatuses": [` + status + `]}}` }
	for want, object := range map[string]string{
		"it fits on no node: 0/1 nodes": `{"status": {
			"conditions": [{"type": "PodScheduled", "status": "False", "message": "0/1 nodes"}]}}`,
		"it does not stop, so its node is probably down": `{"metadata": {"deletionTimestamp": "2020-01-01T00:00:00Z"}}`,

		"ErrImagePull": container(`{"state": {"waiting": {"reason": "ErrImagePull"}}}`),
		"":             container(`{"state": {"running": {}}, "lastState": {"terminated": {}}}`),
		"it exits with code 137 (OOMKilled): b": container(`{"state": {"waiting": {"reason": "CrashLoopBackOff"}},
			"lastState": {"terminated": {"exitCode": 137, "reason": "OOMKilled", "message": "a\nb\n"}}}`),
	} {
		var p kube.Pod
		if err := json.Unmarshal([]byte(object), &p); err != nil {
			t.Fatal(err)
		}
		if got := podOf(&p, "new", time.Now()).trouble; got != want {
			t.Errorf("%s: %q", object, got)
		}
	}
}

func TestTokensOfRunningPods(t *testing.T) {
	for _, c := range []struct {
		running, planned string
		other            bool
	}{
		{"a", "a\n", false}, {"a", "a b", false}, {"a b", "b a", false}, {"b a", "b", false},
		{"a", "b", true}, {"a", "b a", true},
	} {
		running, err := member.TokenTLS(c.running)
		m, plannedErr := newMembers(c.planned)
		if err != nil || plannedErr != nil {
			t.Fatal(err, plannedErr)
		}
		server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Headwater-Role", "primary")
		}))
		server.Listener = member.Listener(server.Config, server.Listener, running)
		server.Start()
		if got := m.ask(t.Context(), server.Listener.Addr().String()); got != (answer{true, c.other}) {
			t.Errorf("%+v: %+v", c, got)
		}
		server.Close()
	}
}

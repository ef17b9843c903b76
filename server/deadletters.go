package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/redact"
	"headwater/region"
	"headwater/region/log"
)

// A DeadLetter is a dead letter as the API returns it.
type DeadLetter struct {
	ID      string       `json:"id"`
	At      time.Time    `json:"at"`
	Subject string       `json:"subject"`
	Origin  string       `json:"origin"`
	Run     string       `json:"run,omitempty"`
	State   string       `json:"state"`
	Reason  string       `json:"reason"`
	Delta   *graph.Delta `json:"delta,omitempty"`
	// Message is a message that could not be decoded. Subject says where it comes from, and State is undecoded.
	Message string `json:"message,omitempty"`
}

// undecoded is the state of dead letters that are messages.
const undecoded = "UNDECODED"

func newDeadLetter(d log.DeadLetter, whole bool) DeadLetter {
	d.Reason, d.Delta = redact.Text(d.Reason), redact.Delta(d.Delta) // an earlier version may have stored it
	if d.Source != "" {
		l := DeadLetter{ID: d.ID, At: d.At, Subject: d.Source, State: undecoded, Reason: d.Reason}
		if whole {
			l.Message = string(redact.Message(d.Body))
		}
		return l
	}
	l := DeadLetter{ID: d.ID, At: d.At, Subject: d.Delta.Subject.String(), Origin: d.Delta.Origin, Run: d.Delta.Run, State: d.Delta.State.String(), Reason: d.Reason}
	if whole {
		l.Delta = &d.Delta
	}
	return l
}

// MaxDeadLetters is the most that one request lists.
const MaxDeadLetters = 1000

var errBadRequest = errors.New("bad request")

// replay applies a dead letter again. A message is decoded first.
func replay(ctx context.Context, n *region.Node, decode func(context.Context, []byte, time.Time) ingest.Decoded, id string) (ingest.Receipt, error) {
	d, err := n.Dead().DeadLetter(id)
	if err != nil || d.Source == "" {
		return n.Replay(ctx, id)
	}
	first := decode(ctx, d.Body, time.Now())
	r, err := n.Update(ctx, func(s ingest.State) (ingest.Delivery, error) {
		decoded := first.Resumed(s)
		if decoded.Fatal() {
			return ingest.Delivery{}, fmt.Errorf("%w: the message still can't be decoded: %w", errBadRequest, decoded.Rejected[0])
		}
		return ingest.Delivery{Events: [][]graph.Delta{decoded.Deltas}}, nil
	})
	if err != nil {
		return r, err
	}
	return r, n.Dead().DeleteDeadLetter(id)
}

// deadHandler serves the dead letters of a node. Messages among them are decoded with decode to apply them again.
//
//	GET    /api/v1/dead/?after=&limit=   a page of them
//	GET    /api/v1/dead/{id}             one, whole
//	POST   /api/v1/dead/{id}/replay      apply it again
//	DELETE /api/v1/dead/{id}             forget it
func deadHandler(n *region.Node, decode func(context.Context, []byte, time.Time) ingest.Decoded) http.Handler {
	mux := http.NewServeMux()
	reply := func(w http.ResponseWriter, v any, err error) {
		status := http.StatusOK
		if err != nil {
			status = http.StatusInternalServerError
			switch {
			case errors.Is(err, log.ErrNoDeadLetter):
				status = http.StatusNotFound
			case errors.Is(err, errBadRequest):
				status = http.StatusBadRequest
			}
			v = map[string]string{"error": err.Error()}
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(v) // the client may be gone
	}
	mux.HandleFunc("GET /api/v1/dead/{$}", func(w http.ResponseWriter, r *http.Request) {
		limit, err := strconv.Atoi(cmp.Or(r.URL.Query().Get("limit"), "100"))
		if err != nil || limit < 1 {
			reply(w, nil, fmt.Errorf("%w: limit must be a positive number", errBadRequest))
			return
		}
		letters, err := n.Dead().DeadLetters(r.URL.Query().Get("after"), min(limit, MaxDeadLetters))
		list := []DeadLetter{}
		for _, d := range letters {
			list = append(list, newDeadLetter(d, false))
		}
		reply(w, list, err)
	})
	mux.HandleFunc("GET /api/v1/dead/{id}", func(w http.ResponseWriter, r *http.Request) {
		d, err := n.Dead().DeadLetter(r.PathValue("id"))
		reply(w, newDeadLetter(d, true), err)
	})
	mux.HandleFunc("POST /api/v1/dead/{id}/replay", func(w http.ResponseWriter, r *http.Request) {
		receipt, err := replay(r.Context(), n, decode, r.PathValue("id"))
		reply(w, map[string]string{"receipt": receipt.String()}, err)
	})
	mux.HandleFunc("DELETE /api/v1/dead/{id}", func(w http.ResponseWriter, r *http.Request) {
		reply(w, map[string]string{}, n.Dead().DeleteDeadLetter(r.PathValue("id")))
	})
	return mux
}

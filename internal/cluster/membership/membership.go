// Package membership has the requests with which a member of a cluster prepares to add or remove servers. The Helm
// chart's jobs send them, since they have the cluster token but need no admin's token.
//
// The requests are posted in JSON. A refusal has status 503 and the reason.
package membership

// HandoverPath is where a primary accepts a [Handover]. It answers with status 202 when the handover begins.
const HandoverPath = "/internal/region/v1/handover"

// A Handover asks a primary to hand over and to go on as a standby.
type Handover struct {
	// Successors has the addresses of the copies that may take over, as in the setting failover.
	Successors []string `json:"successors"`
}

// GatewaysPath is where a gateway accepts a [Change]. It answers with status 202 once the change is made.
const GatewaysPath = "/internal/gateway/v1/membership"

// A Change adds a gateway unless it is a member, or removes one if it is. The zero value changes nothing.
type Change struct {
	// Who is recorded in the audit trail.
	Who   string  `json:"who"`
	Join  Gateway `json:"join,omitzero"`
	Leave string  `json:"leave,omitzero"`
}

// A Gateway has the addresses at which the others reach it.
type Gateway struct {
	Name string `json:"name"`
	Raft string `json:"raft"`
	URL  string `json:"url"`
}

package catalog

import "time"

// electIfAlone starts an election at once if this replica is the only member. Raft would first wait for one or two
// heartbeats, although there is no leader to hear from.
func (r *Replica) electIfAlone() {
	if servers := r.servers(); len(servers) != 1 || string(servers[0].ID) != r.options.Self.Name {
		return
	}

	// Raft restarts a follower's timer only when its timeout becomes shorter.
	usual := r.raft().ReloadableConfig()
	longer := usual
	longer.HeartbeatTimeout += time.Millisecond
	longer.ElectionTimeout += time.Millisecond
	if r.raft().ReloadConfig(longer) == nil {
		_ = r.raft().ReloadConfig(usual) // it has been valid before
	}
}

package standby

import "headwater/internal/cluster/operator"

// Standbys returns the state of the standbys in the roster.
func (s *Source) Standbys() (list []operator.Copy) {
	roster := s.Roster()
	s.mu.Lock()
	defer s.mu.Unlock()
	_, last := s.log.Bounds()
	for _, peer := range roster.Standbys {
		f := s.standbys[peer.ID]
		c := operator.Copy{Region: roster.Region, Address: peer.Address, Connected: f.connected()}
		if f != nil && !f.polled.IsZero() {
			c.LastContact, c.Behind = f.polled, last-min(last, f.confirmed)
		}
		list = append(list, c)
	}
	return list
}

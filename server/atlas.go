package server

import "headwater/ingest"

// atlasFormats returns the decoders of the messages of Atlas' hooks.
func (s *Region) atlasFormats() ingest.Formats { return nil }

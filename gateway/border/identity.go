package border

import "weak"

// An Identity is equal for the indexes that share their names and positions; see [Index.For]. It does not keep them in
// memory.
type Identity struct{ content weak.Pointer[content] }

// Identity returns that of the index.
func (x *Index) Identity() Identity { return Identity{weak.Make(x.content)} }

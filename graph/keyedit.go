package graph

// A KeyEdit changes an ordered set of keys with values, such as the database of a region's log.
type KeyEdit struct {
	Key []byte
	// Value is the new value of Key. If it is nil, the key is deleted.
	Value []byte
	// End, unless nil, makes the edit delete all keys from Key to before End.
	End []byte
}

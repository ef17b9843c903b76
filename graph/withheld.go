package graph

// Withheld replaces a text that a reader may not see, such as SQL that names a restricted column. Analyses treat such SQL as
// unknown.
const Withheld = "[withheld]"

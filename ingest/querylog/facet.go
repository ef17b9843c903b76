package querylog

// FacetName is the name of the Facet of a process that comes from a log.
const FacetName = "query"

// A Facet says who has run a statement last.
type Facet struct {
	// User is a hash of the user's name. It tells users apart, but only reads name them.
	User string `json:"user,omitempty"`
	// DbtNode is the unique_id in the comment that dbt puts before a statement.
	DbtNode string `json:"dbtNode,omitempty"`
}

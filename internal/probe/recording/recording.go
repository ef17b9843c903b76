// Package recording provides the requests that a test has made, with their responses: from HAR files, or from a proxy.
//
// What it handles is private. It writes nothing to a file or a log, and its errors quote nothing from a request.
package recording

import "time"

// MaxBody is the number of bytes of a body that are examined.
const MaxBody = 8 << 20

// An Exchange is a request with its response.
type Exchange struct {
	// Where identifies it for people, as in "shop.har, entry 12".
	Where       string
	Time        time.Time
	Method, URL string
	// Headers has the values of all headers and cookies, in both directions.
	Headers []string
	// Form has the names and values of a form whose body was not recorded.
	Form              [][2]string
	Request, Response Body
	// Status is 0 or less if there was no response.
	Status int
	// Location is the target of a redirect.
	Location string
}

// A Body is that of a request or a response.
type Body struct {
	// Type is the value of the header Content-Type.
	Type  string
	Bytes []byte
	// IsMissing is set if there was a body, but it was not recorded. IsCut is set if only its beginning was.
	IsMissing, IsCut bool
}

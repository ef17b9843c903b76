package problem

// Context for other problems.
var (
	About = define("ABOUT", other,
		"%s: %s")
	Both = define("BOTH", other,
		"%s; %s")
	AtLine = define("AT_LINE", other,
		"line %s: %s")
	AtFileLine = define("AT_FILE_LINE", other,
		"%s:%s: %s")
	Failed = define("FAILED", other,
		"%s")
	Wrapped = define("WRAPPED", other,
		"%s%s%s")
)

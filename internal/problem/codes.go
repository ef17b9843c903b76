package problem

// Context for other problems.
var (
	About = define("ABOUT", other,
		"%s: %s",
		"{0}: {1}",
		"{0}：{1}")
	Both = define("BOTH", other,
		"%s; %s",
		"{0}。{1}",
		"{0}；{1}")
	And = define("AND", other,
		"%s and %s",
		"{0} と {1}",
		"{0} 和 {1}")
	AndMore = define("AND_MORE", other,
		"%s and %s more",
		"{0} ほか {1} 件",
		"{0} 及另外 {1} 项")
	AtLine = define("AT_LINE", other,
		"line %s: %s",
		"{0} 行目: {1}",
		"第 {0} 行：{1}")
	AtFileLine = define("AT_FILE_LINE", other,
		"%s:%s: %s",
		"{0}:{1}: {2}",
		"{0}:{1}：{2}")
	Failed = define("FAILED", other,
		"%s",
		"{0}",
		"{0}")
	Wrapped = define("WRAPPED", other,
		"%s%s%s",
		"{0}{1}{2}",
		"{0}{1}{2}")
)

// contextCodes say nothing about the kind of a problem.
var contextCodes = []Code{
	About, Both, And, AndMore, AtLine, AtFileLine, Failed, Wrapped, LoggedQueryPartial, SourceState,
}

package sql

import (
	"strings"

	"headwater/ingest/sql/syntax"
)

// dateParts are the units that all dialects spell alike.
var dateParts = wordSet(`YEAR QUARTER MONTH WEEK DAY HOUR MINUTE SECOND MILLISECOND MICROSECOND NANOSECOND ISOWEEK ISOYEAR`)

// otherDateParts are the further units and abbreviations of Snowflake, SQL Server, Redshift, BigQuery and MySQL.
var otherDateParts = wordSet(`
MILLENNIUM MILLENNIA MIL MILS CENTURY CENTURIES C CENT CENTS DECADE DECADES DEC DECS
YEARS Y YY YYY YYYY YR YRS YEAROFWEEK YEAROFWEEKISO QUARTERS Q QQ QTR QTRS MONTHS M MM MON MONS
WEEKS W WK WW WY WOY WEEKOFYEAR WEEKISO WEEK_ISO WEEKOFYEARISO WEEKOFYEAR_ISO ISO_WEEK ISOWK ISOWW
DAYS D DD DAYOFMONTH DAYOFWEEK WEEKDAY DOW DW DAYOFWEEKISO DAYOFWEEK_ISO WEEKDAY_ISO DOW_ISO DW_ISO ISODOW
DAYOFYEAR YEARDAY DOY DY HOURS H HH HR HRS MINUTES MI MIN MINS N SECONDS S SS SEC SECS
MILLISECONDS MS MSEC MSECS MSECOND MSECONDS MILLISEC MILLISECS MILLISECON
MICROSECONDS MCS US USEC USECS USECOND USECONDS MICROSEC MICROSECS NANOSECONDS NS NSEC NANOSEC NSECOND NSECONDS NANOSECS
EPOCH EPOCH_SECOND EPOCH_SECONDS EPOCH_MILLISECOND EPOCH_MILLISECONDS EPOCH_MICROSECOND EPOCH_MICROSECONDS
EPOCH_NANOSECOND EPOCH_NANOSECONDS TIMEZONE TIMEZONE_HOUR TIMEZONE_MINUTE TZH TZM TZOFFSET TZ FRAC_SECOND TSI_DAY
SQL_TSI_YEAR SQL_TSI_QUARTER SQL_TSI_MONTH SQL_TSI_WEEK SQL_TSI_DAY SQL_TSI_HOUR SQL_TSI_MINUTE SQL_TSI_SECOND
SQL_TSI_FRAC_SECOND
`)

var (
	weekdays    = wordSet(`SUNDAY MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY`)
	normalForms = wordSet(`NFC NFD NFKC NFKD`)
	formatTypes = wordSet(`DATE TIME DATETIME TIMESTAMP`)
)

// A unitPosition tells which argument of a date function may be a unit.
type unitPosition struct {
	first, last bool
	minArgs     int // with fewer arguments, none is a unit
}

var unitPositions = func() map[string]unitPosition {
	m := make(map[string]unitPosition)
	for names, p := range map[string]unitPosition{
		"DATEPART DATENAME DATE_PART PGDATE_PART DATETRUNC EXTRACT":                                      {true, false, 2},
		"DATEADD DATE_ADD DATE_SUB TIMEADD TIMESTAMPADD TIMESTAMP_ADD TIMEDIFF DATEDIFF_BIG DATE_BUCKET": {true, false, 3},
		"DATEDIFF DATE_DIFF TIMESTAMPDIFF TIMESTAMP_DIFF DATETIME_DIFF TIME_DIFF":                        {true, true, 3},
		"DATE_TRUNC TIMESTAMP_TRUNC DATETIME_TRUNC TIME_TRUNC":                                           {true, true, 2},
		"LAST_DAY TRUNC DATE_CEIL DATE_FLOOR":                                                            {false, true, 2},
	} {
		for _, name := range strings.Fields(names) {
			m[name] = p
		}
	}
	return m
}()

// keywordArgument returns the index of the argument that is a keyword although it looks like a column, such as the DAY of
// DATEADD(DAY, 1, d), or -1. A call has at most one: the d of DATE_TRUNC(d, MONTH) is a column.
func (r *resolver) keywordArgument(name string, args []syntax.Expr, s *scope, in selectClause) int {
	if len(args) < 2 {
		return -1
	}
	i, last := -1, len(args)-1
	switch name {
	case "NORMALIZE", "NORMALIZE_AND_CASEFOLD":
		if normalForms[bareWord(args[last])] {
			return last
		}
	case "IDENTITY": // its first argument is a type
		if r.rules.name == "tsql" {
			return 0
		}
	case "GET_FORMAT":
		if formatTypes[bareWord(args[0])] {
			return 0
		}
	case "NEXT_DAY", "PREVIOUS_DAY":
		if weekdays[bareWord(args[last])] {
			i = last
		}
	default:
		i = r.unitArgument(name, args)
	}
	if i < 0 {
		return -1
	}
	if ref, ok := args[i].(*syntax.Ref); ok && !r.unitIsKeyword(name) && r.resolveName(ref, ref.Parts[0], s, in, false).ok {
		return -1
	}
	return i
}

// unitArgument returns the index of the argument of a date function that is spelled like its unit, or -1.
func (r *resolver) unitArgument(name string, args []syntax.Expr) int {
	p, ok := unitPositions[name]
	if !ok || len(args) < p.minArgs {
		return -1
	}
	last := len(args) - 1
	if strings.HasSuffix(name, "_TRUNC") { // a time zone may follow
		last = 1
	}
	atFirst, atLast := unitRank(args[0]), unitRank(args[last])
	if ref, ok := args[0].(*syntax.Ref); ok && p.first && len(ref.Parts) == 1 {
		isQuotedUnit := ref.Parts[0].Quoted && !strings.HasSuffix(name, "_TRUNC") && dateParts[strings.ToUpper(ref.Parts[0].Text)]
		if r.rules.name == "tsql" || r.rules.name == "snowflake" && isQuotedUnit {
			return 0 // also in quotes
		}
	}
	if p.first && p.last && r.rules.name == "bigquery" {
		p.first = false
	} else if p.first && r.unitIsKeyword(name) && atFirst > 0 {
		return 0
	}
	switch {
	case name == "TRUNC" && atLast == abbreviatedUnit: // more likely a number of digits
	case p.first && atFirst > 0 && (atFirst >= atLast || !p.last && atLast < certainUnit):
		return 0
	case p.last && atLast > 0:
		return last
	}
	return -1
}

// unitIsKeyword reports whether the unit of a function cannot be a column, even if there is one of that name.
func (r *resolver) unitIsKeyword(function string) bool {
	switch r.rules.name {
	case "tsql", "bigquery", "snowflake", "redshift":
		return true
	}
	return function == "TIMESTAMPDIFF" || function == "TIMESTAMPADD"
}

// The results of unitRank, by how sure it is that an argument is a unit.
const (
	abbreviatedUnit = iota + 1
	fullUnit
	certainUnit
)

// unitRank returns how much an argument looks like a unit, or 0 if it is none.
func unitRank(e syntax.Expr) int {
	switch x := e.(type) {
	case *syntax.Literal:
		if w := strings.ToUpper(x.Value); dateParts[w] || otherDateParts[w] {
			return certainUnit
		}
	case *syntax.Call: // BigQuery's WEEK(MONDAY)
		if strings.EqualFold(x.Func, "WEEK") && len(x.Args) == 1 && weekdays[bareWord(x.Args[0])] {
			return certainUnit
		}
	}
	switch w := bareWord(e); {
	case dateParts[w]:
		return fullUnit
	case otherDateParts[w]:
		return abbreviatedUnit
	}
	return 0
}

// bareWord returns an unquoted name without a qualifier in upper case, and "" for any other expression.
func bareWord(e syntax.Expr) string {
	if ref, ok := e.(*syntax.Ref); ok && len(ref.Parts) == 1 && !ref.Parts[0].Quoted {
		return strings.ToUpper(ref.Parts[0].Text)
	}
	return ""
}

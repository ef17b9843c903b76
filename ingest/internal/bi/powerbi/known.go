package powerbi

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// builtIn has the functions in the reference of DAX, and the keywords that a parenthesis may follow. Those that use
// more than their arguments name are handled in implicit.go.
var builtIn = bi.Words(`
	ABS ACCRINT ACCRINTM ACOS ACOSH ACOT ACOTH ADDCOLUMNS ADDMISSINGITEMS ALL ALLCROSSFILTERED ALLEXCEPT
	ALLNOBLANKROW ALLSELECTED ALLSELECTEDAPPLY ALLSELECTEDREMOVE ALWAYSAPPLY AMORDEGRC AMORLINC AND
	APPROXIMATEDISTINCTCOUNT ASIN ASINH ATAN ATANH AVERAGE AVERAGEA AVERAGEX BETA.DIST BETA.INV BITAND BITLSHIFT
	BITOR BITRSHIFT BITXOR BLANK CALCULATE CALCULATETABLE CALENDAR CALENDARAUTO CEILING CHISQ.DIST CHISQ.DIST.RT
	CHISQ.INV CHISQ.INV.RT CLOSINGBALANCEMONTH CLOSINGBALANCEQUARTER CLOSINGBALANCEWEEK CLOSINGBALANCEYEAR COALESCE
	COLLAPSE COLLAPSEALL COLUMNSTATISTICS COMBIN COMBINA COMBINEVALUES CONCATENATE CONCATENATEX CONFIDENCE.NORM
	CONFIDENCE.T CONTAINS CONTAINSROW CONTAINSSTRING CONTAINSSTRINGEXACT CONVERT COS COSH COT COTH COUNT COUNTA
	COUNTAX COUNTBLANK COUNTROWS COUNTX COUPDAYBS COUPDAYS COUPDAYSNC COUPNCD COUPNUM COUPPCD CROSSFILTER CROSSJOIN
	CUMIPMT CUMPRINC CURRENCY CURRENTGROUP CUSTOMDATA DATATABLE DATE DATEADD DATEDIFF DATESBETWEEN DATESINPERIOD
	DATESMTD DATESQTD DATESWTD DATESYTD DATEVALUE DAY DB DDB DEGREES DEPENDON DETAILROWS DISC DISTINCT DISTINCTCOUNT
	DISTINCTCOUNTNOBLANK DIVIDE DOLLARDE DOLLARFR DURATION EARLIER EARLIEST EDATE EFFECT ENDOFMONTH ENDOFQUARTER
	ENDOFWEEK ENDOFYEAR EOMONTH ERROR EVALUATEANDLOG EVEN EXACT EXCEPT EXP EXPAND EXPANDALL EXPON.DIST
	EXTERNALMEASURE FACT FALSE FILTER FILTERCLUSTER FILTERS FIND FIRST FIRSTDATE FIRSTNONBLANK FIRSTNONBLANKVALUE
	FIXED FLOOR FORMAT FV GCD GENERATE GENERATEALL GENERATESERIES GEOMEAN GEOMEANX GROUPBY GROUPCROSSAPPLY
	GROUPCROSSAPPLYTABLE HASH HASONEFILTER HASONEVALUE HOUR IF IF.EAGER IFERROR IGNORE IN INDEX INT INTERSECT
	INTRATE IPMT ISAFTER ISATLEVEL ISBLANK ISBOOLEAN ISCROSSFILTERED ISCURRENCY ISDATETIME ISDECIMAL ISDOUBLE
	ISEMPTY ISERROR ISEVEN ISFILTERED ISINSCOPE ISINT64 ISINTEGER ISLOGICAL ISNONTEXT ISNUMBER ISNUMERIC ISO.CEILING
	ISODD ISONORAFTER ISPMT ISSELECTEDMEASURE ISSTRING ISSUBTOTAL ISTEXT KEEPFILTERS LAST LASTDATE LASTNONBLANK
	LASTNONBLANKVALUE LCM LEFT LEN LINEST LINESTX LN LOG LOG10 LOOKUP LOOKUPVALUE LOOKUPWITHTOTALS LOWER MATCHBY MAX
	MAXA MAXX MDURATION MEDIAN MEDIANX MID MIN MINA MINUTE MINX MOD MONTH MOVINGAVERAGE MROUND NAMEOF
	NATURALINNERJOIN NATURALLEFTOUTERJOIN NETWORKDAYS NEXT NEXTDAY NEXTMONTH NEXTQUARTER NEXTWEEK NEXTYEAR NOMINAL
	NONFILTER NONVISUAL NORM.DIST NORM.INV NORM.S.DIST NORM.S.INV NOT NOW NPER ODD ODDFPRICE ODDFYIELD ODDLPRICE
	ODDLYIELD OFFSET OPENINGBALANCEMONTH OPENINGBALANCEQUARTER OPENINGBALANCEWEEK OPENINGBALANCEYEAR OR ORDERBY
	PARALLELPERIOD PARTITIONBY PATH PATHCONTAINS PATHITEM PATHITEMREVERSE PATHLENGTH PDURATION PERCENTILE.EXC
	PERCENTILE.INC PERCENTILEX.EXC PERCENTILEX.INC PERMUT PI PMT POISSON.DIST POWER PPMT PREVIOUS PREVIOUSDAY
	PREVIOUSMONTH PREVIOUSQUARTER PREVIOUSWEEK PREVIOUSYEAR PRICE PRICEDISC PRICEMAT PRODUCT PRODUCTX PV QUARTER
	QUOTIENT RADIANS RAND RANDBETWEEN RANGE RANK RANK.EQ RANKX RATE RECEIVED RELATED RELATEDTABLE REMOVEFILTERS
	REPLACE REPT RETURN RIGHT ROLLUP ROLLUPADDISSUBTOTAL ROLLUPGROUP ROLLUPISSUBTOTAL ROUND ROUNDDOWN ROUNDUP ROW
	ROWNUMBER RRI RUNNINGSUM SAMEPERIODLASTYEAR SAMPLE SAMPLEAXISWITHLOCALMINMAX SAMPLECARTESIANPOINTSBYCOVER SEARCH
	SECOND SELECTCOLUMNS SELECTEDMEASURE SELECTEDMEASUREFORMATSTRING SELECTEDMEASURENAME SELECTEDVALUE SHADOWCLUSTER
	SIGN SIN SINH SLN SQRT SQRTPI STARTOFMONTH STARTOFQUARTER STARTOFWEEK STARTOFYEAR STDEV.P STDEV.S STDEVX.P
	STDEVX.S SUBSTITUTE SUBSTITUTEWITHINDEX SUM SUMMARIZE SUMMARIZECOLUMNS SUMX SWITCH SYD T.DIST T.DIST.2T
	T.DIST.RT T.INV T.INV.2T TABLEOF TAN TANH TBILLEQ TBILLPRICE TBILLYIELD TIME TIMEVALUE TOCSV TODAY TOJSON TOPN
	TOPNPERLEVEL TOPNSKIP TOTALMTD TOTALQTD TOTALWTD TOTALYTD TREATAS TRIM TRUE TRUNC UNICHAR UNICODE UNION UPPER
	USERCULTURE USERELATIONSHIP USERNAME USEROBJECTID USERPRINCIPALNAME UTCNOW UTCTODAY VALUE VALUES VAR.P VAR.S
	VARX.P VARX.S VDB WEEKDAY WEEKNUM WINDOW XIRR XNPV YEAR YEARFRAC YIELD YIELDDISC YIELDMAT`)

func isBuiltIn(function string) bool {
	function = strings.ToLower(function)
	return builtIn[function] || strings.HasPrefix(function, "info.")
}

// The objects and properties of the Tabular Object Model that may look as if they named data.
var (
	followedKinds = bi.Words(`
		table column measure partition source expression function relationship dataSource hierarchy level
		sourceColumn sortByColumn expressionSource query refreshPolicy sourceExpression fromColumn toColumn
		fromTable toTable calculationGroup calculationItem noSelectionExpression multipleOrEmptySelectionExpression
		formatStringDefinition detailRowsDefinition defaultDetailRowsDefinition kpi targetExpression
		statusExpression trendExpression calendar calendarColumnGroup primaryColumn associatedColumn role
		tablePermission filterExpression contextExpression alternateOf baseColumn baseTable relatedColumnDetails
		groupByColumn groupingColumn dataCoverageDefinition pollingExpression parameterValuesColumn`)
	// harmlessKinds change no value, with all that is below them. They describe, hide, or say how and when data is
	// loaded.
	harmlessKinds = bi.Words(`
		name description annotation extendedProperty changedProperty culture cultureInfo perspective queryGroup
		formatString targetFormatString displayFolder lineageTag sourceLineageTag variation
		attributeHierarchy columnPermission member
		connectionDetails connectionString credential options mAttributes errorMessage
		references entityName schemaName remoteParameterName columnOriginTable columnOriginColumn defaultMeasure
		isSimpleMeasure targetDescription statusDescription trendDescription measureTemplate formatInformation
		excludedArtifact bindingInfo`)

	namingKind = regexp.MustCompile(`(?i)(expression|column|measure|table|query|source)s?$`)
	daxName    = regexp.MustCompile(`\[[\pL_#%][^\]]*\]`)
)

// canNameData reports whether an object, or one below it, has DAX with a reference or is called like one that refers to
// others.
func (o *object) canNameData() bool {
	isFlag := o.value == "" || strings.EqualFold(o.value, "true") || strings.EqualFold(o.value, "false")
	return !harmlessKinds[strings.ToLower(o.kind)] &&
		(!isFlag && namingKind.MatchString(o.kind) || daxName.MatchString(o.value) ||
			slices.ContainsFunc(o.children, (*object).canNameData))
}

// unknownParts returns the objects below o that are on neither list and can name data. Tables, columns and measures
// have their own.
func (o *object) unknownParts() (found []*object) {
	for _, child := range o.children {
		switch kind := strings.ToLower(child.kind); {
		case kind == "table" || kind == "column" || kind == "measure":
		case followedKinds[kind]:
			found = append(found, child.unknownParts()...)
		case child.canNameData():
			found = append(found, child)
		}
	}
	return found
}

// doubts returns a value with a problem for each of the unknownParts.
func (o *object) doubts() (v bi.Value) {
	for _, part := range o.unknownParts() {
		v.Doubt(problem.ObjectPartUnknown.New(part.kind, o.name))
	}
	return v
}

package api

// Each field that a restricted reader can reach is in one of two tables, by type. One that is in neither is refused, too, and
// fails TestNothingLeaks in package server, which also searches the filtered ones for hidden names.

// filteredFields are those that restricted readers may use. A field belongs here if all that it says about nodes comes from the
// session's views, or from its options Reader, Runs and Usage. IDs from elsewhere must pass policy.View.Conceal, and texts from
// elsewhere must not name nodes. A mutation belongs here if it can neither lift a restriction nor send names anywhere.
var filteredFields = map[string]string{
	"Query": `node search lineage overview recentChanges runs health rootCause deadlines usage sqlChain impact
		backfill analyzeSql paths regions notificationRules notificationReceivers announcements tagged tagSettings
		reports report flowFlags`,
	"Mutation":     "setDeadline removeDeadline setFilter removeFilter setNotice removeNotice announceChange declare flagFlow",
	"Subscription": "changes",

	"Affected":         "node effect cause reason doubt process columns path distance inputs owners priority usage",
	"AffectedOwner":    "owner breaks changes nodes",
	"AffectedUsage":    "reads users",
	"Announcement":     "of text due who at",
	"Backfill":         "steps skipped complete truncated gaps",
	"BackfillStep":     "task wave runs sequential outputs partitions path reason unknownWindow doubt",
	"CatalogChange":    "version changed clientMutationId",
	"CatalogFilter":    "name match reason owner",
	"CatalogNotice":    "name match text owner until",
	"CatalogPattern":   "namespace name tag",
	"ChainOwner":       "name tasks signed signedBy signedAt",
	"ChainTask":        "process state runId error after usualSeconds start finish latestFinish priority",
	"Change":           "revision",
	"Column":           nodeFields + "path type ordinal dataStore producers consumers",
	"ColumnConnection": "nodes edges pageInfo totalCount",
	"ColumnEdge":       "cursor node",
	"ColumnUsage":      "path reads",
	"DataStore":        nodeFields + "kind platform url aliases columns columnTags partitions producers consumers",
	"DayRange":         "from to",
	"DayUsage":         "day reads",
	"Deadline": `name node at timeZone priority why declared state reason due finish done blame tasks criticalPath
		silent failedTests owners`,
	"Deadlines":            "deadlines totalCount complete truncated gaps",
	"Declaration":          "kind removed column from fromColumn value who time why",
	"Due":                  "time basis why",
	"ExcludedFlow":         "from to reason",
	"Finding":              "node kind since until evidence runId",
	"FlowFlag":             "number kind from fromColumn to toColumn why who at state resolvedBy resolvedAt note",
	"FlowSource":           "process origin kinds expression operators provisional declaration",
	"Gap":                  "region reason",
	"GroupFlow":            "from to count",
	"GroupedGraph":         "groups flows",
	"Health":               "unhealthy complete gaps",
	"Hidden":               "temporary unimportant filtered",
	"Impact":               "root affected owners excluded complete truncated gaps",
	"Lineage":              "root nodes edges groups complete truncated changed gaps hidden revision",
	"LineageEdge":          "from to kinds coarse sources crossRegion viaGlobal",
	"LineageNode":          "node distance upstream downstream",
	"Node":                 nodeFields,
	"NodeConnection":       "nodes edges pageInfo totalCount similar indexing",
	"NodeEdge":             "cursor node",
	"NodeGroup":            "id name region platform namespace path count open",
	"NodeHealth":           "id problems",
	"NotificationReceiver": "name kind pending lastSuccess lastFailure",
	"NotificationRule":     "name of match owner upstream events receiver who since",
	"Operator":             "kind snippet",
	"OverruledFlow":        "from to kinds",
	"Overview":             "groups dataStores flows complete gaps",
	"PageInfo":             "hasNextPage hasPreviousPage startCursor endCursor",
	"Partition":            "name createdAt writtenAt writtenBy runId expectedBy expectedBasis",
	"PartitionConnection":  "nodes edges pageInfo",
	"PartitionEdge":        "cursor node",
	"Paths":                "paths nodes complete gaps",
	"PlanNode":             "number id operator inputs snippet",
	"Process":              nodeFields + "kind parent sql dialect plan unresolved overruled reads writes lastRun provisional",
	"Receipt":              "position",
	"RecentChange":         "node time kind",
	"RecentChanges":        "changes complete gaps",
	"Region":               "name healthy problem revision position lagSeconds sources",
	"Report": `ready computing time ageSeconds summary notes kinds columns rows next totalCount omittedCount
		findingCount complete gaps`,
	"ReportColumn":     "key title type",
	"ReportFigure":     "label type value",
	"ReportInfo":       "name title description options",
	"ReportKind":       "name description finding",
	"ReportOption":     "name description default choices",
	"ReportRow":        "kind node name namespace reason path cells",
	"ReportValue":      "text number estimated",
	"ReportedName":     "id region namespace name",
	"RootCause":        "root suspects suspectCount examined complete truncated gaps",
	"RootCauseSuspect": "cause score why path hops consequences consequenceCount",
	"Run":              "runId id state startedAt endedAt",
	"RunHistory":       "node due runs writes tests problems next complete gaps",
	"RunRecord":        "runId state startedAt endedAt nominalTime error rows cost tests",
	"Source":           "name kind pulled lastAttempt lastSuccess error items problems problemCount",
	"SourceProblem":    "where line reason unread",
	"SqlAnalysis":      "dialect why confidence timedOut statements targets changes unresolved",
	"SqlBound":         "column operator values constant variables partition",
	"SqlChain":         "steps complete gaps",
	"SqlChainStep":     "process dataStore column distance sql formulas assumes dialect",
	"SqlFormula":       "name expression",
	"SqlChange":        "verb table to",
	"SqlColumn":        "name expression sources masked",
	"SqlProblem":       "start end text reason table",
	"SqlRead":          "table predicates bounds",
	"SqlSource":        "table column kinds",
	"SqlStatement":     "verb start end reads writes warnings confidence",
	"SqlTable":         "name kind temporary node",
	"SqlTarget":        "table mode columns dependencies reads partitions via plan",
	"Tag":              "name value from possible level why",
	"TagDefinition":    "name level propagates why",
	"TagRule":          "name tag value match column except type description",
	"TagSettings":      "levels definitions starterRules",
	"Tagged":           "places totalCount next complete gaps",
	"TaggedNode":       "node tag path",
	"TestResult":       "name column passed warning time",
	"Truncation":       "reason after",
	"Usage":            "from logged reads readsOfUnknownColumns users lastRead days columns complete gaps",
	"WriteRecord":      "time process runId partitions rows",
}

// nodeFields are the filtered fields of all types of nodes.
const nodeFields = "id region namespace name description owners tags updatedAt deletedAt facets notices hiddenBy declarations restricted "

// refusedFields are only for those who may see all restricted tags. Types that only they lead to need no decision.
var refusedFields = map[string]string{
	"Query": `reads materializedViewUsage lineageCheck serviceMap aliasConflicts catalog notifications
		notificationDryRun tagRuleDryRun`,
	"Mutation": `setRegion acceptRegion removeRegion setNamespaceRule removeNamespaceRule setAlias removeAlias
		setNamingRule removeNamingRule declareGlobalTable changeGlobalTableMembers removeGlobalTable
		signDeadline setPolicy removePolicy setNotificationRule removeNotificationRule joinGateway
		leaveGateway deleteNode setSecurityLevels defineTag removeTagDefinition setTagRules removeTagRule
		setLayers resolveFlag trackQuality`,
	"NotificationReceiver": "lastError",
	"TagSettings":          "rules",
}

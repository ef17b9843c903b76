package problem

// dbt, Dataform and SQLMesh projects.
var (
	NeedQuery = define("NEED_QUERY", other,
		"%s, which queries the database")
	NeedColumnTypes = define("NEED_COLUMN_TYPES", other,
		"the types of columns")
	NeedColumns = define("NEED_COLUMNS", other,
		"the columns of %s")
	NeedDbtVariable = define("NEED_DBT_VARIABLE", missingValue,
		"the variable %s; set it with --var")
	NeedEnvironment = define("NEED_ENVIRONMENT", other,
		"the environment variable %s")
	NeedFailedSetting = define("NEED_FAILED_SETTING", other,
		"a setting that fails: %s")
	InvalidYAML = define("INVALID_YAML", other,
		"invalid YAML: %s")
	UnexpectedYAML = define("UNEXPECTED_YAML", other,
		"the YAML is not what dbt expects: %s")
	ExposureReferenceInvalid = define("EXPOSURE_REFERENCE_INVALID", other,
		"the exposure %s depends on %s, which is not understood")
	ExposureReferenceMissing = define("EXPOSURE_REFERENCE_MISSING", missingFile,
		"the exposure %s depends on %s, which is not in the project, or is disabled")
	NeedFailedMacro = define("NEED_FAILED_MACRO", template,
		"the macro %s, which failed: %s")
	NeedMacro = define("NEED_MACRO", missingFile,
		"the macro %s, which is not in the project")
	NeedPackage = define("NEED_PACKAGE", missingPackage,
		"the package %s, which is not installed; run %s")
	NeedPackageMacro = define("NEED_PACKAGE_MACRO", template,
		"the macro %s, which the package %s does not have")
	NeedAdapterMacro = define("NEED_ADAPTER_MACRO", template,
		"the macro %s for %s")
	MetricNeedsManifest = define("METRIC_NEEDS_MANIFEST", needsManifest,
		"metrics defined inside a model require a manifest; run dbt parse")
	MetricCycle = define("METRIC_CYCLE", other,
		"it refers to itself, or to too many other metrics")
	MeasureMissing = define("MEASURE_MISSING", other,
		"no semantic model has the measure %s")
	MetricSemanticModelMissing = define("METRIC_SEMANTIC_MODEL_MISSING", other,
		"the semantic model %s is missing")
	MetricMissing = define("METRIC_MISSING", other,
		"the metric %s is missing")
	MetricFormatOld = define("METRIC_FORMAT_OLD", other,
		"it has no measure or input metrics; the metric format used before dbt 1.6 is not supported")
	MetricModelMissing = define("METRIC_MODEL_MISSING", other,
		"the model %s is missing")
	MetricFilterUnknown = define("METRIC_FILTER_UNKNOWN", other,
		"%s in a filter is not understood")
	DbtPythonModel = define("DBT_PYTHON_MODEL", other,
		"the model is written in Python")
	ManifestLacksSQL = define("MANIFEST_LACKS_SQL", other,
		"the manifest has no SQL for %s; run dbt compile")
	SourceNameFailed = define("SOURCE_NAME_FAILED", other,
		"the %s of the source %s could not be evaluated: %s")
	NameNeeds = define("NAME_NEEDS", other,
		"it needs %s")
	NameNeedsValue = define("NAME_NEEDS_VALUE", other,
		"it needs the value of %s")
	NameNeedsDatabase = define("NAME_NEEDS_DATABASE", other,
		"it needs the target database, which is not set in any profile")
	NameSettingFailed = define("NAME_SETTING_FAILED", other,
		"the setting %s could not be evaluated: %s")
	NameEmpty = define("NAME_EMPTY", other,
		"it returns no name")
	NameMacroFailed = define("NAME_MACRO_FAILED", template,
		"the macro %s could not be evaluated: %s")
	NameInvalid = define("NAME_INVALID", other,
		"it does not return a valid name")
	DbtNodeDuplicate = define("DBT_NODE_DUPLICATE", other,
		"the %s %s is also defined in %s, which takes precedence")
	DisabledByVariable = define("DISABLED_BY_VARIABLE", missingValue,
		"the model is disabled because the variable %s has no value; set it, for example with --var "+
			"%s=true", SoundText)
	NeedSource = define("NEED_SOURCE", other,
		"the source %s, which is not declared")
	NeedProject = define("NEED_PROJECT", other,
		"the project or package %s, which is not in the folder; run dbt deps, or scan a folder that has both")
	NeedModel = define("NEED_MODEL", needsManifest,
		"the model %s, which is disabled or not in the project")
	CustomMaterialization = define("CUSTOM_MATERIALIZATION", template,
		"the materialization %s is not analyzed, but it reads tables that are not in the model's query")
	TemplateOverLimit = define("TEMPLATE_OVER_LIMIT", template,
		"the template could not be rendered: it %s")
	TemplateNeedsColumns = define("TEMPLATE_NEEDS_COLUMNS", missingColumns,
		"the template needs %s", SoundText, TemplateInput)
	NeedBoth = define("NEED_BOTH", other,
		"%s, and %s")
	TemplateNeeds = define("TEMPLATE_NEEDS", template,
		"the template needs %s", SoundText, TemplateInput)
	TemplateFailed = define("TEMPLATE_FAILED", template,
		"the template could not be rendered: %s")
	NeedValue = define("NEED_VALUE", other,
		"the value of %s")
	ModelDuplicate = define("MODEL_DUPLICATE", other,
		"%s defines %s too")
	ReferenceUndefined = define("REFERENCE_UNDEFINED", other,
		"the project neither defines nor declares %s")
	DataPreparationSkipped = define("DATA_PREPARATION_SKIPPED", other,
		"data preparations are not read")
	NotebookSkipped = define("NOTEBOOK_SKIPPED", unsupportedCode,
		"the notebook %s is not read")
	VariableUnset = define("VARIABLE_UNSET", missingValue,
		"${%s} has no value")
	CompilationFailed = define("COMPILATION_FAILED", other,
		"the file could not be compiled: %s")
	DynamicAction = define("DYNAMIC_ACTION", runTime,
		"the SQL is built only when the action runs")
	ActionWithoutQuery = define("ACTION_WITHOUT_QUERY", other,
		"the action has no query")
	PythonConfiguration = define("PYTHON_CONFIGURATION", other,
		"the configuration is computed in Python, which is not run; its dialect, catalog and variables are not "+
			"known")
	ModelBlockUnended = define("MODEL_BLOCK_UNENDED", syntax,
		"a semicolon is missing after the MODEL block")
	ModelBlockMissing = define("MODEL_BLOCK_MISSING", other,
		"the file does not begin with a MODEL block")
	BlueprintsUnknown = define("BLUEPRINTS_UNKNOWN", other,
		"the blueprints are not known: %s")
	PythonModel = define("PYTHON_MODEL", other,
		"the model is in Python, which is not run", InPython)
	PythonModelUnnamed = define("PYTHON_MODEL_UNNAMED", other,
		"the model is in Python, which is not run, and its name is computed", InPython)
	PythonModelFile = define("PYTHON_MODEL_FILE", other,
		"the file may define models in Python, which is not run")
	DependsOnRunTime = define("DEPENDS_ON_RUN_TIME", other,
		"the SQL depends on %s, which differs from run to run")
	ExpressionFailed = define("EXPRESSION_FAILED", other,
		"the expression %s can't be evaluated")
	PythonMacro = define("PYTHON_MACRO", template,
		"the macro %s is in Python (%s), which is not run", InPython)
	MacroMissing = define("MACRO_MISSING", missingFile,
		"the macro %s is not in the project; it may come from a Python package")
	PlaceholderUnset = define("PLACEHOLDER_UNSET", missingValue,
		"%s has no value")
	StarMacroNeedsColumns = define("STAR_MACRO_NEEDS_COLUMNS", missingColumns,
		"@STAR needs the columns of %s; run sqlmesh create_external_models")
	UnionMacroNeedsColumns = define("UNION_MACRO_NEEDS_COLUMNS", missingColumns,
		"@UNION needs the columns of %s; run sqlmesh create_external_models")
	ModelDisabled = define("MODEL_DISABLED", other,
		"the model is disabled: %s", SoundText)
	ModelWithoutName = define("MODEL_WITHOUT_NAME", other,
		"the model has no name")
	OtherGateway = define("OTHER_GATEWAY", other,
		"the model runs with the gateway %s, but is shown on the server of %s")
	SeedColumnsUnknown = define("SEED_COLUMNS_UNKNOWN", other,
		"the columns of the seed are not known: %s")
	SeedFileMissing = define("SEED_FILE_MISSING", other,
		"%s is not a data file in the project")
	SeedLacksColumn = define("SEED_LACKS_COLUMN", columnMismatch,
		"the seed has no column %s, which %s states")
	MacrosFailed = define("MACROS_FAILED", template,
		"the macros could not be expanded: %s")
	ModelWithoutQuery = define("MODEL_WITHOUT_QUERY", other,
		"the model has no query")
	NeedPythonValue = define("NEED_PYTHON_VALUE", other,
		"a value that Python computes")
	SQLMeshMetrics = define("SQLMESH_METRICS", other,
		"SQLMesh metrics are not supported")
	PackageNotInstalled = define("PACKAGE_NOT_INSTALLED", missingPackage,
		"the package %s is not installed; run %s")
	ReferenceAmbiguous = define("REFERENCE_AMBIGUOUS", other,
		"%s may be %s")
	SeveralStatements = define("SEVERAL_STATEMENTS", other,
		"only operations may have several statements")
)

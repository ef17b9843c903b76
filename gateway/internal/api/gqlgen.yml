# The configuration of gqlgen, which ../writergen runs.
schema:
  - ../../../schema.graphql

exec:
  package: api
  layout: single-file
  filename: generated.go
  # The number of goroutines for a list. More than the number of cores would only wait.
  worker_limit: 32

model:
  package: api
  filename: models.go

local_prefix: headwater
omit_getters: true
omit_root_models: true
omit_enum_json_marshalers: true
enable_model_json_omitempty_tag: false
skip_mod_tidy: true
skip_validation: true
# The directive @cost takes its place.
omit_complexity: true

# The executor does not call these directives: fieldrules.go reads them from the schema.
directives:
  requires: {skip_runtime: true}
  filtered: {skip_runtime: true}
  unfiltered: {skip_runtime: true}
  cost: {skip_runtime: true}

models:
  ID:
    model:
      - github.com/99designs/gqlgen/graphql.String
      - headwater/gateway/internal/api.NodeID
  DateTime:
    model:
      - github.com/99designs/gqlgen/graphql.String
      - headwater/gateway/internal/api.Time
  JSON:
    model: headwater/gateway/internal/api.JSON
  Phrase:
    model: headwater/gateway/internal/api.JSON
  # These types were released as comparable, which a slice would end.
  Due: {fields: {whyPhrase: {type: "*headwater/gateway/internal/api.JSON"}}}
  Finding: {fields: {evidencePhrase: {type: "*headwater/gateway/internal/api.JSON"}}}

  Direction:
    model: headwater/graph.Direction
    enum_values:
      UPSTREAM: {value: headwater/graph.Upstream}
      DOWNSTREAM: {value: headwater/graph.Downstream}
      BOTH: {value: headwater/graph.Both}
  Granularity:
    model: headwater/graph.Granularity
    enum_values:
      DATASTORE: {value: headwater/graph.DataStores}
      COLUMN: {value: headwater/graph.Columns}
      PROCESS: {value: headwater/graph.Processes}
  DependencyKind:
    model: headwater/graph.Kinds
    enum_values:
      IDENTITY: {value: headwater/graph.Identity}
      TRANSFORMATION: {value: headwater/graph.Transformation}
      AGGREGATION: {value: headwater/graph.Aggregation}
      JOIN: {value: headwater/graph.Join}
      FILTER: {value: headwater/graph.Filter}
      GROUP_BY: {value: headwater/graph.GroupBy}
      SORT: {value: headwater/graph.Sort}
      WINDOW: {value: headwater/graph.Window}
      CONDITIONAL: {value: headwater/graph.Conditional}
      CONTROL: {value: headwater/graph.Control}
      OTHER: {value: headwater/graph.Other}

  Node: {model: headwater/gateway/internal/api.node}
  DataStore: {model: headwater/gateway/internal/api.dataStore}
  Column: {model: headwater/gateway/internal/api.column}
  Process: {model: headwater/gateway/internal/api.process}
  Lineage: {model: headwater/gateway/internal/api.lineage}
  LineageNode: {model: headwater/gateway/internal/api.lineageNode}
  LineageEdge: {model: headwater/gateway/internal/api.lineageEdge}
  Variant: {model: headwater/gateway/internal/api.variant}
  FlowSource: {model: headwater/gateway/internal/api.flowSource}
  Paths: {model: headwater/gateway/internal/api.paths}
  NodeResults: {model: headwater/gateway/internal/api.nodeResults}
  NodeResult: {model: headwater/gateway/internal/api.nodeResult}
  RecentChange: {model: headwater/gateway/internal/api.recentChange}
  Impact: {model: headwater/gateway/internal/api.impact}
  Affected: {model: headwater/gateway/internal/api.affectedNode}
  AffectedOwner: {model: headwater/gateway/internal/api.affectedOwner}
  Fix: {model: headwater/gateway/internal/api.fix}
  Needs: {model: headwater/gateway/internal/api.needs}
  Need: {model: headwater/gateway/internal/api.neededBy}
  BrokenTest: {model: headwater/gateway/internal/api.brokenTest}
  ExcludedFlow: {model: headwater/gateway/internal/api.excludedFlow}
  Backfill: {model: headwater/gateway/internal/api.backfillPlan}
  BackfillStep: {model: headwater/gateway/internal/api.backfillStep}
  ImpactChange:
    model: headwater/analysis/affected.Change
    enum_values:
      DATA: {value: headwater/analysis/affected.Data}
      DROP: {value: headwater/analysis/affected.Drop}
      RENAME: {value: headwater/analysis/affected.Rename}
      RETYPE: {value: headwater/analysis/affected.Retype}
  SqlChain: {model: headwater/gateway/internal/api.sqlChain}
  SqlChainStep: {model: headwater/gateway/internal/api.sqlChainStep}
  Region: {model: headwater/gateway/internal/api.Region}
  Declaration: {model: headwater/gateway/internal/api.declaration}
  DeclarationKind:
    model: headwater/graph.DeclarationKind
    enum_values:
      FLOW: {value: headwater/graph.FlowDeclaration}
      OWNER: {value: headwater/graph.OwnerDeclaration}
      DESCRIPTION: {value: headwater/graph.DescriptionDeclaration}
      TAG: {value: headwater/graph.TagDeclaration}
      JOB: {value: headwater/graph.JobDeclaration}
  DeclarationAction:
    model: headwater/graph.DeclarationAction
    enum_values:
      DECLARE: {value: headwater/graph.Declare}
      REMOVE: {value: headwater/graph.Remove}
      WITHDRAW: {value: headwater/graph.Withdraw}
  Gap: {model: headwater/graph/view.Gap}

  Catalog: {model: headwater/gateway/internal/api.catalogState}
  GlobalTable: {model: headwater/gateway/internal/api.globalTable}
  CatalogNotice: {model: headwater/gateway/internal/api.catalogNotice}
  AuditEntry: {model: headwater/gateway/internal/api.auditEntry}
  CatalogAlias: {model: headwater/gateway/internal/api.catalogAlias}
  CatalogRegion: {model: headwater/gateway/catalog.Region}
  CatalogFilter: {model: headwater/gateway/internal/api.catalogFilter}
  NamespaceRule: {model: headwater/gateway/catalog.NamespaceRule}
  Suspect: {model: headwater/gateway/catalog.Suspect}
  NamingRule: {model: headwater/gateway/catalog.NamingRule}
  CatalogPattern: {model: headwater/gateway/catalog.Pattern}
  NodePattern: {model: headwater/gateway/catalog.Pattern}
  RegionalName: {model: headwater/gateway/catalog.Name}
  Cluster: {model: headwater/gateway/internal/api.cluster}
  ClusterProblem: {model: headwater/gateway/catalog.Problem}
  ClusterProblemKind:
    model: headwater/gateway/catalog.ProblemKind
    enum_values:
      UNREACHABLE: {value: headwater/gateway/catalog.Unreachable}
      NO_VOTE: {value: headwater/gateway/catalog.NoVote}
      OTHER_CLUSTER: {value: headwater/gateway/catalog.OtherCluster}
      DIFFERENT_CATALOG: {value: headwater/gateway/catalog.DifferentCatalog}
      KEPT_CHANGES: {value: headwater/gateway/catalog.KeptChanges}
  GlobalTableKind:
    model: headwater/gateway/catalog.TableKind
    enum_values:
      PARTITIONED: {value: headwater/gateway/catalog.Partitioned}
      REPLICATED: {value: headwater/gateway/catalog.Replicated}

  ColumnConnection: {model: headwater/gateway/internal/api.ColumnConnection}
  ColumnEdge: {model: headwater/gateway/internal/api.ColumnEdge}
  PartitionConnection: {model: headwater/gateway/internal/api.PartitionConnection}
  PartitionEdge: {model: headwater/gateway/internal/api.PartitionEdge}
  NodeConnection: {model: headwater/gateway/internal/api.NodeConnection}
  SqlLine: {model: headwater/analysis/affected.Line}
  SqlFormula: {model: headwater/ingest/sql.Formula}
  NodeEdge: {model: headwater/gateway/internal/api.NodeEdge}
  AliasConflictConnection: {model: headwater/gateway/internal/api.AliasConflictConnection}
  AliasConflictEdge: {model: headwater/gateway/internal/api.AliasConflictEdge}
  CatalogAliasConnection: {model: headwater/gateway/internal/api.CatalogAliasConnection}
  CatalogAliasEdge: {model: headwater/gateway/internal/api.CatalogAliasEdge}
  GlobalTableConnection: {model: headwater/gateway/internal/api.GlobalTableConnection}
  GlobalTableEdge: {model: headwater/gateway/internal/api.GlobalTableEdge}
  GlobalTableMemberConnection: {model: headwater/gateway/internal/api.GlobalTableMemberConnection}
  GlobalTableMemberEdge: {model: headwater/gateway/internal/api.GlobalTableMemberEdge}
  AuditConnection: {model: headwater/gateway/internal/api.AuditConnection}
  AuditEdge: {model: headwater/gateway/internal/api.AuditEdge}
  BrowseConnection: {model: headwater/gateway/internal/api.BrowseConnection}
  BrowseEdge: {model: headwater/gateway/internal/api.BrowseEdge}
  IncidentConnection: {model: headwater/gateway/internal/api.IncidentConnection}
  IncidentEdge: {model: headwater/gateway/internal/api.IncidentEdge}

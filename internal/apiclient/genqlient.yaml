schema: ../../schema.graphql
operations: ["*.graphql"]
generated: generated.go
package: apiclient
bindings:
  DateTime: {type: time.Time}
  JSON: {type: encoding/json.RawMessage}

  # One struct for all kinds of nodes, in place of an interface and three structs for each selection.
  Node: {type: headwater/internal/apiclient.Node}
  DataStore: {type: headwater/internal/apiclient.Node}
  Column: {type: headwater/internal/apiclient.Node}
  Process: {type: headwater/internal/apiclient.Node}

  # What many answers have.
  CatalogChange: {type: headwater/internal/apiclient.Change}
  GatewaysChange: {type: headwater/internal/apiclient.Change}
  Doubt: {type: headwater/internal/apiclient.Doubt}
  Finding: {type: headwater/internal/apiclient.Finding}
  Fix: {type: headwater/internal/apiclient.Fix}
  Gap: {type: headwater/internal/apiclient.Gap}
  GraphChange: {type: headwater/internal/cluster/undo.Change}
  Need: {type: headwater/internal/apiclient.Need}
  RankedDoubtCause: {type: headwater/internal/apiclient.RankedCause}
  ReportedName: {type: headwater/internal/apiclient.ReportedName}
  Tag: {type: headwater/internal/apiclient.Tag}
  Truncation: {type: headwater/internal/apiclient.Truncation}

  # These inputs leave out what is not set, so that older servers accept them.
  NodeRef: {type: headwater/internal/apiclient.NodeRef}
  IncidentFilter: {type: headwater/internal/apiclient.IncidentFilter}
  LineageFilter: {type: headwater/internal/apiclient.LineageFilter}

  # Enums are strings: most are only printed, and a newer server may have more values.
  Authority: {type: string}
  CatalogAction: {type: string}
  ChainTaskState: {type: string}
  ChangeKind: {type: string}
  DeadlineState: {type: string}
  DeclarationAction: {type: string}
  DeclarationKind: {type: string}
  DependencyKind: {type: string}
  Direction: {type: string}
  DisagreementKind: {type: string}
  DueBasis: {type: string}
  Fact: {type: string}
  FlowFlagKind: {type: string}
  FlowFlagState: {type: string}
  GlobalTableKind: {type: string}
  Granularity: {type: string}
  GraphEffect: {type: string}
  ImpactCause: {type: string}
  ImpactChange: {type: string}
  ImpactEffect: {type: string}
  IncidentActionKind: {type: string}
  IncidentState: {type: string}
  SearchOrder: {type: string}
  SqlConditionKind: {type: string}
  Activity: {type: string}
  Exposure: {type: string}
  ProbeVerdict: {type: string}
  NodeKind: {type: string}
  NotificationDeliveryState: {type: string}
  NotificationEvent: {type: string}
  NotificationReceiverKind: {type: string}
  NotificationStatus: {type: string}
  ReportValueType: {type: string}
  RunDataBasis: {type: string}
  RunEvidence: {type: string}
  Symptom: {type: string}

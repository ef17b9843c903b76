# The client that genqlient generates with its default settings.
schema: ../../../schema.graphql
operations: [genqlient.graphql]
generated: genqlient_generated_test.go
package: clients
bindings:
  DateTime: {type: string}
  JSON: {type: encoding/json.RawMessage}

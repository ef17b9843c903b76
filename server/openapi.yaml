# The HTTP routes, served as /openapi.json. TestOpenAPI compares them with those of the routers, and with real responses.
openapi: 3.0.3
info:
  title: headwater
  version: "1"
  license: {name: Apache-2.0}
  description: |
    The HTTP routes of headwater. Questions about lineage are asked in GraphQL, whose schema describes them.

    `x-role` is the least role that an operation requires, and `x-only` says that only regions (which includes `headwater serve`)
    or only gateways have it. A server on loopback without settings for access requires no token. Files under docs/ are those of the manual.

    Not described are the files of the web pages, OTLP over gRPC, and the routes below /internal/, with which servers talk to each other.
servers:
  - url: "."
security:
  - token: []
  - {}
tags:
  - {name: Queries}
  - {name: Lineage, description: "How lineage enters. Bodies may be compressed with gzip."}
  - {name: Export}
  - {name: Operations}
  - {name: Sign-in, description: "For browsers, which then hold a session in cookies. See docs/operators.md#signing-in."}
  - {name: Atlas, description: "A part of the REST API of Apache Atlas, whose documentation has the bodies. See docs/atlas.md."}

paths:
  /graphql:
    get:
      operationId: query
      summary: Run a GraphQL query
      tags: [Queries]
      x-role: reader
      parameters:
        - {name: query, in: query, schema: {type: string}}
        - {name: operationName, in: query, schema: {type: string}}
        - {name: variables, in: query, description: A JSON object., schema: {type: string}}
        - {name: extensions, in: query, description: "A JSON object, for persisted queries.", schema: {type: string}}
        - $ref: "#/components/parameters/waitSettled"
        - $ref: "#/components/parameters/settleTimeout"
        - {name: If-None-Match, in: header, description: The ETag of an earlier answer., schema: {type: string}}
      responses:
        "200": {$ref: "#/components/responses/GraphQL"}
        "304": {description: The answer has the ETag in If-None-Match.}
        default: {$ref: "#/components/responses/GraphQL"}
    post:
      operationId: operate
      summary: Run a GraphQL query, mutation or subscription
      description: "Some fields require further roles. A subscription needs `Accept: text/event-stream`. See docs/graphql.md."
      tags: [Queries]
      x-role: reader
      parameters:
        - {name: X-Headwater-User, in: header, description: "For whom a program acts, for the audit log.", schema: {type: string}}
        - $ref: "#/components/parameters/waitSettled"
        - $ref: "#/components/parameters/settleTimeout"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                query: {type: string}
                operationName: {type: string, nullable: true}
                variables: {type: object, nullable: true}
                extensions: {type: object}
            example: {query: "{ regions { name } }"}
      responses:
        "200": {$ref: "#/components/responses/GraphQL"}
        default: {$ref: "#/components/responses/GraphQL"}

  /mcp:
    post:
      operationId: mcp
      summary: Send a message of the Model Context Protocol
      description: "Streamable HTTP without sessions, so other methods get 405. See docs/mcp.md."
      tags: [Queries]
      x-role: reader
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, description: A message of JSON-RPC 2.0.}
            example: {jsonrpc: "2.0", id: 1, method: tools/list}
      responses:
        "200":
          description: The response to a request.
          content:
            application/json:
              schema: {type: object, required: [jsonrpc, id]}
        "202": {description: A notification was accepted.}
        default: {description: The message was refused.}

  /api/v1/lineage:
    post:
      operationId: sendEvent
      summary: Send an event or a definition
      tags: [Lineage]
      x-role: producer
      x-only: region
      parameters: [&wait {$ref: "#/components/parameters/wait"}]
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: "#/components/schemas/Message"}}
      responses:
        "201": &receipt
          description: It is on disk.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Receipt"}}
        default: &error {$ref: "#/components/responses/Error"}
  /api/v1/lineage/batch:
    post:
      operationId: sendBatch
      summary: Send up to 100,000 events
      description: The valid ones are accepted. If the body is not valid JSON, none is.
      tags: [Lineage]
      x-role: producer
      x-only: region
      parameters: [*wait]
      requestBody:
        required: true
        content:
          application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Message"}}}
          application/x-ndjson: &text {schema: {type: string}}
      responses: &batchResponses
        "200":
          description: All or some were accepted.
          content:
            application/json: {schema: {$ref: "#/components/schemas/BatchResult"}}
        "400":
          description: All were rejected, or the request is invalid.
          content:
            application/json: {schema: {anyOf: [{$ref: "#/components/schemas/BatchResult"}, {$ref: "#/components/schemas/Error"}]}}
        default: *error
  /api/v1/logs/{format}:
    post:
      operationId: sendLog
      summary: Send a log of queries
      description: In the response, an index is the number of a line. See docs/producers.md#query-logs.
      tags: [Lineage]
      x-role: producer
      x-only: region
      parameters:
        - {name: format, in: path, required: true, schema: {type: string, enum: [doris, hdfs, impala, postgres, queries, trino]}}
        - {name: namespace, in: query, required: true, description: "That of the tables, like postgres://db:5432.", schema: {type: string}}
        - {name: dialect, in: query, schema: {type: string}}
        - {name: database, in: query, description: The current database where the log has none., schema: {type: string}}
        - {name: schema, in: query, description: The current schema where the log has none., schema: {type: string}}
        - {name: timeZone, in: query, description: That of times without an offset., schema: {type: string, default: UTC}}
        - *wait
      requestBody:
        required: true
        content:
          application/octet-stream: &binary {schema: {type: string, format: binary}}
      responses: *batchResponses
  /v1/traces:
    post:
      operationId: sendTraces
      summary: Send traces in OTLP, or a trace log
      description: See docs/applications.md.
      tags: [Lineage]
      x-role: producer
      x-only: region
      requestBody:
        required: true
        content:
          application/x-protobuf: *binary
          application/json: &object {schema: {type: object}}
          application/x-ndjson: *text
      responses:
        "200":
          description: OTLP's ExportTraceServiceResponse. For a trace log, the numbers `accepted` and `rejected`, and `errors`.
          content: {application/json: *object, application/x-protobuf: *binary}
        default:
          description: OTLP's Status in the encoding of the request, or the result of a trace log without a valid line.
          content: {application/json: *object, application/x-protobuf: *binary}
  /api/v1/sources/{source}:
    parameters:
      - {name: source, in: path, required: true, schema: {type: string}}
      - *wait
    put:
      operationId: sendListing
      summary: Send all that a source has
      description: What the source had before and no longer lists is deleted. `headwater scan` sends this. See docs/connect.md#sources.
      tags: [Lineage]
      x-role: producer
      x-only: region
      requestBody: &listing
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [items]
              properties:
                kind: {type: string, maxLength: 40, example: folder}
                items:
                  type: array
                  items:
                    type: object
                    required: [message]
                    properties: {where: {type: string}, message: {$ref: "#/components/schemas/Message"}}
                description: {type: string, description: "What the source says about itself, in Markdown."}
                problems: {type: array, items: {$ref: "#/components/schemas/Problem"}}
                accepted:
                  type: array
                  description: The doubts that the source's `.headwater.yml` accepts.
                  items:
                    type: object
                    required: [doubt, reason]
                    properties: {doubt: {type: string}, checksum: {type: string}, reason: {type: string}}
                unread:
                  type: array
                  description: The hashes of the names in what was not understood, as `headwater scan` sends them. Answers about these have a doubt.
                  items: {type: object}
                partial: {type: boolean, description: "Items may be missing, so nothing is deleted."}
      responses: &listingResponses
        "200":
          description: What has been accepted and deleted.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ListingResult"}}
        default: *error
    delete:
      operationId: removeSource
      summary: Delete all that a source has listed
      tags: [Lineage]
      x-role: editor
      x-only: region
      responses: *listingResponses
  /api/v1/preview:
    post:
      operationId: preview
      summary: Show what messages would add, change and delete
      description: Nothing is stored. The client must also be allowed to read. See docs/undo.md.
      tags: [Lineage]
      x-role: producer
      x-only: region
      parameters:
        - {name: source, in: query, schema: {type: string}, description: "The source whose listing this is, if it is one."}
      requestBody: *listing
      responses:
        "200":
          description: The differences in current jobs and data stores.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Preview"}}
        default: *error
  /api/v1/namespaces/{namespace}/datasets/{name}:
    parameters: &nodeName
      - {name: namespace, in: path, required: true, schema: {type: string}}
      - {name: name, in: path, required: true, schema: {type: string}}
    delete:
      operationId: deleteDataset
      summary: Mark a data store as deleted
      tags: [Lineage]
      x-role: editor
      x-only: region
      responses: {"200": *receipt, default: *error}
  /api/v1/namespaces/{namespace}/jobs/{name}:
    parameters: *nodeName
    delete:
      operationId: deleteJob
      summary: Mark a process as deleted
      tags: [Lineage]
      x-role: editor
      x-only: region
      responses: {"200": *receipt, default: *error}
  /api/v1/regions/{region}/members:
    parameters:
      - {name: region, in: path, required: true, schema: {type: string}}
    get:
      operationId: listMembers
      summary: List the members of global tables that a region's data catalog has reported
      tags: [Lineage]
      x-role: reader
      x-only: gateway
      responses:
        "200":
          description: The list.
          content: &members
            application/json: {schema: {$ref: "#/components/schemas/Members"}}
        default: *error
    post:
      operationId: replaceMembers
      summary: Replace that list
      description: See docs/catalog.md.
      tags: [Lineage]
      x-role: editor
      x-only: gateway
      requestBody: {required: true, content: *members}
      responses:
        "200":
          description: The version of the catalog.
          content:
            application/json:
              schema: {type: object, required: [version, changed], properties: {version: {type: integer}, changed: {type: boolean}}}
        default: *error

  /api/v1/export:
    get:
      operationId: export
      summary: Export the graph, or its changes since a cursor
      tags: [Export]
      x-role: reader
      parameters:
        - &cursor {name: cursor, in: query, description: From an earlier export or feed., schema: {type: string}}
      responses:
        "200":
          description: An event in JSON on each line. The export is whole if the last one has the type `end`. docs/graphql.md#export has the format.
          content: {application/x-ndjson: *text}
        "410": &reset
          description: The changes since the cursor are no longer known. Export everything again.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Error"}}
        default: *error
  /api/v1/changes:
    get:
      operationId: followChanges
      summary: Follow the changes of the graph
      tags: [Export]
      x-role: reader
      parameters:
        - *cursor
        - {name: Last-Event-ID, in: header, description: "A cursor, which overrides the parameter.", schema: {type: string}}
      responses:
        "200":
          description: Endless server-sent events, whose data are the events of an export.
          content: {text/event-stream: *text}
        "410": *reset
        default: *error

  /api/v1/backup:
    get:
      operationId: backup
      summary: Take a backup of the region, or of the gateways' catalog
      tags: [Operations]
      x-role: admin
      parameters:
        - name: allowStale
          in: query
          description: A gateway without a quorum sends the catalog that it has, marked as stale, instead of status 503.
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: An archive for `headwater restore`, whose `--verify` tells whether it is whole.
          content: {application/vnd.headwater.backup: *binary}
        default: *error
  /api/v1/dead/:
    get:
      operationId: listDeadLetters
      summary: List the events that could not be applied
      tags: [Operations]
      x-role: editor
      x-only: region
      parameters:
        - {name: after, in: query, description: The last ID of the page before., schema: {type: string}}
        - {name: limit, in: query, description: "At most 1,000 are listed.", schema: {type: integer, minimum: 1, default: 100}}
      responses:
        "200":
          description: A page of them, without `delta` and `message`.
          content:
            application/json: {schema: {type: array, items: {$ref: "#/components/schemas/DeadLetter"}}}
        default: *error
  /api/v1/dead/{id}:
    parameters: &letter
      - {name: id, in: path, required: true, schema: {type: string}}
    get:
      operationId: getDeadLetter
      summary: Show one of them
      tags: [Operations]
      x-role: editor
      x-only: region
      responses:
        "200":
          description: The dead letter.
          content:
            application/json: {schema: {$ref: "#/components/schemas/DeadLetter"}}
        default: *error
    delete:
      operationId: dropDeadLetter
      summary: Drop one of them
      tags: [Operations]
      x-role: editor
      x-only: region
      responses:
        "200": {description: It is gone., content: {application/json: *object}}
        default: *error
  /api/v1/dead/{id}/replay:
    parameters: *letter
    post:
      operationId: replayDeadLetter
      summary: Apply one of them again
      tags: [Operations]
      x-role: editor
      x-only: region
      responses: {"200": *receipt, default: *error}
  /api/v1/temporary/check:
    post:
      operationId: checkTemporary
      summary: Count the stored tables that rules for temporary tables match
      description: Without a body, the rules are the server's. See docs/catalog.md#temporary-tables.
      tags: [Operations]
      x-role: editor
      x-only: region
      requestBody:
        content:
          application/json:
            schema:
              type: array
              items:
                type: object
                properties: {namespace: {type: string}, name: {type: string}, match: {type: string}, ignore: {type: boolean}}
      responses: &surveyResponses
        "200":
          description: The tables that match.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Survey"}}
        default: *error
  /api/v1/temporary/prune:
    post:
      operationId: pruneTemporary
      summary: Remove the stored tables that the server's rules match
      tags: [Operations]
      x-role: editor
      x-only: region
      responses: *surveyResponses
  /metrics:
    get:
      operationId: metrics
      summary: Read the metrics for Prometheus
      tags: [Operations]
      x-role: monitor
      responses:
        "200": {description: See docs/reference/metrics.md., content: &plain {text/plain: *text}}
        default: *error
  /healthz:
    get:
      operationId: health
      summary: Check that the process runs
      tags: [Operations]
      security: []
      responses:
        "200": {description: It runs., content: *plain}
  /readyz:
    get:
      operationId: ready
      summary: Check that the server is ready for requests
      tags: [Operations]
      security: []
      parameters:
        - name: role
          in: query
          description: At a region or a standby, the role that it must have. The header Headwater-Role of the response names the one that it has.
          schema: {type: string, enum: [primary, standby]}
        - name: for
          in: query
          description: Check only whether the server accepts events, whether it answers queries, or whether the region would survive the loss of its primary.
          schema: {type: string, enum: [events, queries, failover]}
      responses:
        "200": {description: It is ready., content: *plain}
        "400": {description: "A value is unknown, or this kind of server can't answer for it.", content: *plain}
        "503": {description: Why it is not., content: *plain}
  /openapi.json:
    get:
      operationId: openAPI
      summary: Read this description
      tags: [Operations]
      security: []
      responses:
        "200": {description: The description., content: {application/json: *object}}

  /auth/login:
    get:
      operationId: login
      summary: Begin to sign in
      tags: [Sign-in]
      security: []
      parameters:
        - {name: next, in: query, description: "The query and fragment of the page to return to, or `graphiql`.", schema: {type: string}}
      responses:
        "303": {description: To the provider.}
        "404": *error
        default: &failurePage {description: A page with the reason., content: {text/html: *text}}
  /auth/callback:
    get:
      operationId: callback
      summary: End a sign-in, when the provider sends the browser back
      tags: [Sign-in]
      security: []
      parameters:
        - {name: state, in: query, required: true, schema: {type: string}}
        - {name: code, in: query, schema: {type: string}}
        - {name: error, in: query, schema: {type: string}}
        - {name: error_description, in: query, schema: {type: string}}
      responses:
        "303": {description: "To the page, with the cookies of a session."}
        "404": *error
        default: *failurePage
  /auth/session:
    get:
      operationId: session
      summary: Tell who the client is, and refresh a session that ends soon
      tags: [Sign-in]
      responses:
        "200":
          description: Also for a client that is not known.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Account"}}
        default: *error
  /api/v1/sign-in/warnings:
    get:
      operationId: signInWarnings
      summary: List what an admin should fix about signing in
      description: "`headwater doctor` prints these. See docs/operators.md#unverified-addresses."
      tags: [Sign-in]
      x-role: admin
      responses:
        "200":
          description: The warnings of this server, as text for people.
          content:
            application/json: {schema: {type: object, required: [warnings], properties: {warnings: {type: array, items: {type: string}}}}}
        default: *error
  /auth/logout:
    get:
      operationId: logoutForm
      summary: Pass a long ID token on to the provider after signing out
      tags: [Sign-in]
      security: []
      responses:
        "200": {description: A page that posts the token in the fragment of its URL., content: {text/html: *text}}
        "303": {description: "To the web UI, if the provider can't end sessions."}
        default: *error
    post:
      operationId: logout
      summary: Sign out
      tags: [Sign-in]
      security: []
      responses:
        "200":
          description: The URL to open next, which ends the session at the provider.
          content:
            application/json: {schema: {type: object, required: [next], properties: {next: {type: string}}}}
        default: *error
  /.well-known/oauth-protected-resource/mcp:
    get:
      operationId: resourceMetadata
      summary: Find the provider whose tokens /mcp accepts
      tags: [Sign-in]
      security: []
      responses:
        "200": {description: Protected resource metadata (RFC 9728)., content: {application/json: *object}}
        default: *error

  /api/atlas/admin/import:
    post:
      operationId: atlasImport
      summary: Load an export archive of Atlas
      tags: [Atlas]
      x-role: producer
      x-only: region
      security: &atlasSecurity [{token: []}, {tokenAsPassword: []}, {}]
      requestBody: {required: true, content: {application/zip: *binary}}
      responses:
        "200":
          description: All entities were accepted.
          content: &importResult
            application/json: {schema: {$ref: "#/components/schemas/AtlasImport"}}
        "422": {description: Some or all were rejected., content: *importResult}
        default: {$ref: "#/components/responses/AtlasError"}
  /api/atlas/v2/notification/topic/{topic}:
    post:
      operationId: atlasNotify
      summary: Send messages of a hook of Atlas
      tags: [Atlas]
      x-role: producer
      x-only: region
      security: *atlasSecurity
      parameters: [{name: topic, in: path, required: true, schema: {type: string}}]
      requestBody: {required: true, content: {application/json: {schema: {type: array, items: {}}}}}
      responses:
        "204": {description: All messages were accepted.}
        default: {$ref: "#/components/responses/AtlasError"}
  /api/atlas/admin/status:
    get:
      <<: &atlasStatus
        tags: [Atlas]
        security: []
        responses:
          "200": {description: As in Atlas., content: {application/json: *object}}
      operationId: atlasStatus
      summary: Ask whether the server is active
  /api/atlas/admin/version:
    get: {<<: *atlasStatus, operationId: atlasVersion, summary: Ask whether the server is ready}
  /api/atlas/v2/lineage/{guid}:
    get:
      <<: &atlas
        tags: [Atlas]
        x-role: reader
        security: *atlasSecurity
        responses:
          "200": {description: As in Atlas., content: {application/json: *object}}
          default: {$ref: "#/components/responses/AtlasError"}
      operationId: atlasLineage
      summary: Read the lineage of an entity
      parameters:
        - &guid {name: guid, in: path, required: true, schema: {type: string}}
        - &direction {name: direction, in: query, schema: {type: string, enum: [INPUT, OUTPUT, BOTH], default: BOTH}}
        - &depth {name: depth, in: query, description: 0 is no limit., schema: {type: integer, default: 3}}
        - &partial {name: partial, in: query, description: "Accept an answer that is not whole; `incomplete` has the reasons.", schema: {type: boolean}}
  /api/atlas/v2/lineage/uniqueAttribute/type/{type}:
    get:
      <<: *atlas
      operationId: atlasLineageByName
      summary: Read the lineage of an entity by its name
      parameters:
        - &type {name: type, in: path, required: true, schema: {type: string}, example: hive_table}
        - &qualifiedName {name: "attr:qualifiedName", in: query, required: true, schema: {type: string}}
        - *direction
        - *depth
        - *partial
  /api/atlas/v2/entity/guid/{guid}:
    get:
      <<: *atlas
      operationId: atlasEntity
      summary: Read an entity
      parameters:
        - *guid
        - &minExtInfo {name: minExtInfo, in: query, schema: {type: boolean}}
        - &ignoreRelationships {name: ignoreRelationships, in: query, schema: {type: boolean}}
        - *partial
  /api/atlas/v2/entity/guid/{guid}/header:
    get: {<<: *atlas, operationId: atlasHeader, summary: Read the header of an entity, parameters: [*guid, *partial]}
  /api/atlas/v2/entity/guid/{guid}/classifications:
    get: {<<: *atlas, operationId: atlasClassifications, summary: Read the tags of an entity, parameters: [*guid, *partial]}
  /api/atlas/v2/entity/uniqueAttribute/type/{type}:
    get:
      <<: *atlas
      operationId: atlasEntityByName
      summary: Read an entity by its name
      parameters: [*type, *qualifiedName, *minExtInfo, *ignoreRelationships, *partial]
  /api/atlas/v2/entity/uniqueAttribute/type/{type}/header:
    get: {<<: *atlas, operationId: atlasHeaderByName, summary: Read the header of an entity by its name, parameters: [*type, *qualifiedName, *partial]}
  /api/atlas/v2/entity/bulk:
    get:
      <<: *atlas
      operationId: atlasEntities
      summary: Read several entities
      parameters:
        - {name: guid, in: query, required: true, schema: {type: array, items: {type: string}}}
        - *minExtInfo
        - *ignoreRelationships
        - *partial
  /api/atlas/v2/entity/bulk/uniqueAttribute/type/{type}:
    get:
      <<: *atlas
      operationId: atlasEntitiesByName
      summary: Read several entities by their names
      parameters:
        - *type
        - {name: "attr_0:qualifiedName", in: query, required: true, description: "Further names are attr_1 and so on.", schema: {type: string}}
        - *minExtInfo
        - *ignoreRelationships
        - *partial
  /api/atlas/v2/search/basic:
    get:
      <<: *atlas
      operationId: atlasSearch
      summary: Search by name, type or tag
      parameters:
        - {name: query, in: query, schema: {type: string}}
        - {name: typeName, in: query, schema: {type: string}}
        - {name: classification, in: query, schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer}}
        - {name: offset, in: query, schema: {type: integer}}
        - *partial
    post:
      <<: *atlas
      operationId: atlasSearchByBody
      summary: Search with the same parameters in the body
      parameters: [*partial]
      requestBody: {required: true, content: {application/json: *object}}

components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: "A token of `headwater token create`, the shared token, or one of the OpenID provider."}
    tokenAsPassword: {type: http, scheme: basic, description: "Such a token as the password, with any user."}
  parameters:
    wait:
      name: wait
      in: query
      description: Respond once queries see the change (applied), or also all that follows from it, such as joined jobs (settled).
      schema: {type: string, enum: [applied, settled]}
    waitSettled:
      name: wait
      in: query
      description: First wait until the graph has all that follows from the acknowledged events. After the timeout the status is 504.
      schema: {type: string, enum: [settled]}
    settleTimeout:
      name: timeout
      in: query
      description: How long wait=settled waits, such as 5s. The default and the maximum are 30s.
      schema: {type: string}
  responses:
    Error:
      description: |
        400: the request is invalid. 401: there is no valid token. 403: a role is missing, or a policy forbids it. 404: not found.
        413: the body is too large. 415: it has no suitable Content-Type or Content-Encoding. 429, 503, 504: repeat it after Retry-After.
      content:
        application/json: {schema: {$ref: "#/components/schemas/Error"}}
    AtlasError:
      description: An error in the form of Atlas.
      content:
        application/json:
          schema: {type: object, required: [errorCode, errorMessage], properties: {errorCode: {type: string}, errorMessage: {type: string}}}
    GraphQL:
      description: A response of GraphQL. An error has its code in `extensions`.
      content:
        application/json: &graphql
          schema:
            type: object
            properties:
              data: {type: object, nullable: true}
              errors: {type: array, items: {type: object}}
              extensions: {type: object}
        application/graphql-response+json: *graphql
        text/event-stream: *text
  schemas:
    Message:
      type: object
      description: >
        An OpenLineage event (docs/producers.md), a task (docs/connect.md#tasks), metadata (docs/catalog.md#describing-data-stores), a page or an API
        (docs/applications.md), a dashboard (docs/dashboards.md), or a message of Atlas' hooks (docs/atlas.md).
    Error:
      type: object
      required: [error]
      properties:
        error: {type: string}
        path: {type: string, description: The JSON path of the fault.}
        offset: {type: integer, description: Its position in bytes.}
        receipt: {type: string, description: "Set if the events were accepted, but not applied in time."}
    Receipt:
      type: object
      required: [receipt]
      properties:
        receipt: {type: string, description: For the argument `atLeast` of queries.}
        warnings:
          type: array
          description: The parts that were ignored.
          items: {type: object, properties: {path: {type: string}, reason: {type: string}}}
    BatchResult:
      type: object
      required: [status, summary, failed_events]
      properties:
        status: {type: string, enum: [success, partial_success, failure]}
        summary:
          type: object
          properties:
            received: {type: integer}
            successful: {type: integer}
            failed: {type: integer}
            retriable: {type: integer}
            non_retriable: {type: integer}
        failed_events:
          type: array
          maxItems: 1000
          items: {type: object, properties: {index: {type: integer}, reason: {type: string}, retriable: {type: boolean}}}
        warnings:
          type: array
          maxItems: 1000
          items: {type: object, properties: {index: {type: integer}, path: {type: string}, reason: {type: string}}}
        receipt: {type: string}
    Problem:
      type: object
      required: [reason]
      properties:
        where: {type: string}
        line: {type: integer}
        reason: {type: string}
        unread: {type: boolean, description: "Items of this place may be missing, and are not deleted."}
    Preview:
      type: object
      required: [source, accepted, rejected, added, changed, deleted, changes, caveats]
      properties:
        source: {type: string}
        accepted: {type: integer}
        rejected: {type: array, items: {type: string}}
        added: {type: integer}
        changed: {type: integer}
        deleted: {type: integer}
        changes:
          type: array
          items:
            type: object
            properties:
              effect: {type: string, enum: [ADDED, CHANGED, DELETED]}
              kind: {type: string, enum: [PROCESS, DATASTORE]}
              region: {type: string}
              namespace: {type: string}
              name: {type: string}
              details: {type: array, items: {type: string}}
        caveats: {type: array, items: {type: string}}
    ListingResult:
      type: object
      required: [accepted, deleted, receipt]
      properties:
        accepted: {type: integer}
        deleted: {type: integer}
        rejected: {type: array, items: {$ref: "#/components/schemas/Problem"}}
        incomplete: {type: string, description: Why nothing was deleted.}
        receipt: {type: string}
    Members:
      type: object
      required: [members]
      properties:
        members:
          type: array
          items:
            type: object
            required: [table, namespace, name]
            properties:
              table: {type: string}
              kind: {type: string, enum: [PARTITIONED, REPLICATED], description: Required if the global table is new.}
              namespace: {type: string}
              name: {type: string}
    DeadLetter:
      type: object
      required: [id, at, subject, state, reason]
      properties:
        id: {type: string}
        at: {type: string, format: date-time}
        subject: {type: string}
        origin: {type: string}
        run: {type: string}
        state: {type: string}
        reason: {type: string}
        delta: {type: object, description: What could not be applied.}
        message: {type: string, description: "What could not be decoded, if the state is UNDECODED."}
    Survey:
      type: object
      required: [tables, examples, writers, others]
      properties:
        tables: {type: integer}
        examples: {type: array, nullable: true, items: {type: string}}
        writers: {type: integer, description: Processes that write only such tables.}
        others: {type: integer, description: Processes that use them otherwise.}
    Account:
      type: object
      required: [roles]
      properties:
        name: {type: string, description: Missing if the client has not been authenticated.}
        roles: {type: array, items: {type: string, enum: [reader, producer, editor, monitor, auditor, admin]}}
        id: {type: string, description: "The provider's stable ID of a person, which a policy names as `id ID`."}
        signIn: {type: string, description: "The URL at which a sign-in begins, if the server has one."}
        expiresIn: {type: integer, description: "For how many seconds the tokens of the session are valid, if there is one."}
    AtlasImport:
      type: object
      required: [operationStatus, accepted, failed, warned]
      properties:
        operationStatus: {type: string, enum: [SUCCESS, PARTIAL_SUCCESS, FAIL]}
        accepted: {type: integer}
        failed: {type: integer}
        faults: {type: array, items: {type: string}}
        warned: {type: integer}
        warnings: {type: array, items: {type: string}}
        receipt: {type: string}

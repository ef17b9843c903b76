groups:
  - {name: crew, owner: {email: crew@ferry.example}}
sources:
  - name: app
    schema: raw
    tags: [loaded]
    tables:
      - name: riders
        identifier: rider_rows
        columns:
          - name: email
            description: '{{ doc("contact") }}'
            config: {meta: {pii: true}}
            data_tests: [not_null]
          - name: pier
            data_tests:
              - relationships: {arguments: {to: "ref('piers')", field: pier}}
models:
  - name: riders
    description: Who rides
    latest_version: 1
    config: {group: crew}
    columns:
      - {name: contact, description: '{{ doc("contact") }}', data_type: text, config: {tags: [pii]}, data_tests: [unique]}
      - {name: pier}
    versions:
      - v: 1
      - v: 2
        defined_in: riders_next
        columns: [{include: all, exclude: [contact]}]
  - name: contacts
    columns:
      - name: pier
        data_tests:
          - accepted_values: {arguments: {values: [north, south]}, config: {severity: warn}}
          - not_null: {config: {enabled: false}}

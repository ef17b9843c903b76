snapshots:
  - name: rider_history
    relation: ref('riders')
    config: {schema: past, unique_key: contact, strategy: check, check_cols: all}

name: ferry
profile: ferry
macro-paths: [macros]
vars:
  piers: [north, south]
  tides: {unit: metres}
models:
  ferry:
    +tags: nightly
    marts:
      +schema: "{{ 'mart' if target.name == 'prod' else 'try' }}"
      +materialized: table
      +meta: {tier: gold}
  tides:
    +schema: sea

regions:
  - {name: eu, addresses: [eu-1:8080, eu-2:8080], note: "  two\nlines: #1"}
  - {name: "no", addresses: [oslo:8080]}
namespaces:
  - {namespace: hive://m:9083, region: eu}
  - {namespace: redis://cache:6379, apart: true}
naming:
  - {namespace: trino://t:8080, prefix: Hive., toNamespace: hive://m:9083}
aliases:
  - from: &old {region: eu, namespace: hive://m:9083, name: DW.Old}
    to: {<<: *old, name: dw.new}
globalTables:
  - {name: users, kind: PARTITIONED, members: [{region: eu, namespace: db, name: users}]}
filters:
  - {name: scratch, match: {name: "*.tmp"}, reason: 007, owner: platform}
layers:
  layers: [{name: raw, patterns: [raw.*]}, {name: mart, patterns: [dm.*], optional: true}]
securityLevels: [open, secret]
tags:
  - {name: PII, level: secret}
tagRules:
  - {name: mail, tag: pii, column: "e_?mail"}
policies:
  - {tag: PII, groups: [support, legal]}
deadlines:
  - {name: revenue, of: {region: eu, namespace: hive://m:9083, name: dm.revenue}, at: 06:00}
notifications:
  - {name: load, of: {kind: job, region: eu, namespace: airflow, name: load}, receiver: chat}

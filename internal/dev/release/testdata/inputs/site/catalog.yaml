aliases:
  - from: {region: eu, namespace: "hive://metastore:9083", name: lib.books_v1}
    to: {region: eu, namespace: "hive://metastore:9083", name: lib.books}
filters:
  - {name: scratch, match: {name: "scratch.*"}, reason: scratch tables, owner: lake}
tags:
  - {name: catalogued, level: internal}
tagRules:
  - {name: titles, tag: catalogued, column: title}
deadlines:
  - name: calls
    of: {region: eu, namespace: "hive://metastore:9083", name: lib.calls}
    at: "06:00"
    timeZone: Europe/Berlin

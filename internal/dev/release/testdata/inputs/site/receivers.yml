# Nothing can listen on port 0.
publicURL: https://lineage.example
notify:
  - {name: on-call, kind: alertmanager, url: "http://127.0.0.1:0"}

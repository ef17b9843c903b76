# Three gateways. Add region.yaml to get a whole cluster, and list any other regions below.
gateway:
  enabled: true
catalog:
  file:
    regions: []
    # - {name: us, addresses: ["us-1.example:8080", "us-2.example:8080", "us-3.example:8080"]}

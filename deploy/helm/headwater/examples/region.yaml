# A region with automatic failover. It needs gateways, in this release or in another.
region:
  enabled: true
  name: eu
  # Set this to store the graph in an existing NebulaGraph instead of Pebble.
  nebula: false

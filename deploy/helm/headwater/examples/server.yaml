# One server, which is enough for one site.
server:
  enabled: true

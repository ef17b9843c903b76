# docs/operations/kubernetes.md explains these values. Start from the files in examples/.

# No image is published, so push your own and name it here.
image:
  repository: headwater
  # Quote a tag that looks like a number. To pin a digest, write TAG@sha256:DIGEST.
  tag: latest
  pullPolicy: IfNotPresent
  pullSecrets: []

# The Secret with tokens and passwords. Pods find each of its keys as a file in /etc/headwater/secrets.
secret:
  name: headwater
  # If you set any keys here, the chart creates the Secret. Otherwise, create it yourself.
  data: {}

# One server without gateways. `settings` takes the keys of the configuration file: see docs/reference/settings.md.
server:
  enabled: false
  settings: {}
  storage: {size: 20Gi, className: ""}
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 4Gi}

# A region. With three or five replicas, it fails over automatically.
region:
  enabled: false
  name: main
  replicas: 3
  # Stores the graph in an existing NebulaGraph, at the URL in the Secret's key `store`.
  nebula: false
  settings: {}
  storage: {size: 20Gi, className: ""}
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 4Gi}

gateway:
  enabled: false
  replicas: 3
  settings: {}
  storage: {size: 5Gi, className: ""}
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 2Gi}

# A job applies this catalog file after each install and upgrade. The chart adds its own region to the file.
catalog:
  file: {}
  prune: false
  # The key of the Secret with the job's token. Once you have access policies, it must be an admin's.
  tokenKey: token

ingress:
  # The host name for the web UI and queries. A single server also accepts events there.
  host: ""
  # The host name at which a region accepts events.
  eventsHost: ""
  className: ""
  annotations: {}
  # The name of a Secret with a certificate for the hosts.
  tlsSecret: ""

# A PodMonitor and Headwater's alert rules, for the Prometheus operator.
monitoring:
  enabled: false
  labels: {}
  tokenKey: token

# These values apply to every server's pod. The job also uses the labels and the scheduling settings.
pod:
  labels: {}
  annotations: {}
  nodeSelector: {}
  tolerations: []
  serviceAccountName: ""
  priorityClassName: ""
  env: []
  volumes: []
  volumeMounts: []
  # Replicas prefer nodes that differ in this label.
  spreadBy: kubernetes.io/hostname

clusterDomain: cluster.local

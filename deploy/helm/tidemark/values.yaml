# See docs/operations/kubernetes.md.

# Only for a parent chart's "condition". This chart ignores it.
enabled: true

image:
  repository: tidemark
  # Default: the chart's appVersion. Quote it: YAML reads 0123456 and 1.0 as other numbers.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# Begins the names of all objects. Default: the release's name, plus "-tidemark" unless it contains that. Never change it.
fullnameOverride: ""
# The DNS domain of the Kubernetes cluster. It can't change once the voters have formed their cluster.
clusterDomain: cluster.local

# manual: "helm rollback" works until you run "tidemark upgrade finish". automatic: an upgrade finishes by itself.
upgrade: manual
# The zone in which the leader should be.
preferredLeaderZone: ""
# More options for the JVM of voters and issuers, such as -Xmx1g.
javaOptions: ""
# The addresses or networks whose X-Forwarded-For is believed, such as those of the Ingress controller's pods.
# Without them, a key's networks are checked against the proxy's address. See docs/operations/proxies.md.
trustedProxies: []
# For the pods of voters and issuers.
podAnnotations: {}
podLabels: {}
# Leaves the three ids out of podSecurityContext, so that OpenShift assigns them.
openShift: false
# For all pods.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  # Otherwise every start would make the data readable by the group.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
# How long a stopping pod keeps serving, while Services stop sending it requests.
preStopSeconds: 5

voters:
  # 1, 3 or 5. Change it with "helm upgrade", never with "kubectl scale".
  replicas: 3
  resources:
    requests: {cpu: 250m, memory: 768Mi}
    limits: {memory: 768Mi}
  # Kubernetes can't change these after the install. To grow a volume, edit its claim.
  storage:
    size: 10Gi
    # Default: the default StorageClass.
    className: ""
    # Keeps the claims out of Velero's snapshots, which must never be restored. Recommended for a new install.
    excludeFromVelero: false
  # How long a restarted voter must be ready before the next one restarts. Needs Kubernetes 1.34.
  minReadySeconds: 10
  # More variables, as in a container's "env"; see docs/reference/configuration.md.
  env: []
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

# Nodes without a disk or a vote, behind the same Service as the voters.
issuers:
  enabled: false
  # Without autoscaling.
  replicas: 2
  resources:
    requests: {cpu: 250m, memory: 320Mi}
    limits: {memory: 320Mi}
  autoscaling:
    # Needs a metrics server.
    enabled: true
    minReplicas: 2
    maxReplicas: 10
    # Percent of the requested resources; 0 ignores the resource.
    cpuPercent: 70
    memoryPercent: 85
    # Per pod; 0 ignores the rate. Needs an adapter that serves requestsMetric in the custom metrics API.
    requestsPerSecond: 0
    requestsMetric: tidemark_requests_per_second
  env: []
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""

# The reconciler, the shipper, the Jobs and the init containers.
tools:
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 320Mi}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  # How long an upgrade waits for members to be removed. Keep it below Helm's --timeout.
  timeoutSeconds: 240
  # For the pods of the Jobs and the test, which must end: keep a service mesh's sidecar out of them.
  jobLabels: {}
  jobAnnotations: {}

zones:
  # How a pod learns its zone.
  #   node:     an init container reads the Node, which needs a ClusterRole.
  #   podLabel: from the pod's label topology.kubernetes.io/zone, which the feature gate PodTopologyLabelsAdmission adds.
  #   none:     it doesn't.
  source: node
  # true: a voter stays pending rather than unbalance the zones, and needs a node with a zone label.
  # false: the scheduler prefers an even spread.
  required: false

rootKey:
  # A Secret with "root.key", from "tidemark access draw". Default: generated once.
  existingSecret: ""

encryption:
  enabled: true
  # A Secret with "master.key", from "tidemark encryption keygen". Default: generated once.
  existingSecret: ""

# Default: a CA and certificates are generated once, and a CronJob renews the certificates.
peerTls:
  # A Secret with "authority.crt", and "POD.crt" and "POD.key" for every voter. You renew them.
  existingSecret: ""
  # With existingSecret and issuers: a Secret with "authority.crt", "issuer.crt" and "issuer.key".
  existingIssuerSecret: ""
  certManager:
    enabled: false
    # A CA that signs only for this cluster and supplies "ca.crt", such as {kind: Issuer, name: tidemark}.
    issuerRef: {}
    # A ConfigMap whose "ca.crt" has all CAs to trust, the old and the new one during a rotation. Default: the CA of the
    # first voter's certificate, which then must never change its key.
    trustConfigMap: ""
  renewalSchedule: "17 3 * * *"

https:
  # A Secret with "tls.crt", "tls.key" and "ca.crt", as cert-manager writes it. The certificate must cover
  # NAME.NAMESPACE.svc.DOMAIN and *.NAME-peers.NAMESPACE.svc.DOMAIN. Default: HTTP.
  existingSecret: ""

redis:
  # Serves the Redis protocol on port 6379.
  enabled: false

service:
  type: ClusterIP
  clusterIP: ""
  port: 8080
  # PreferClose keeps a client in its own zone, so that it isn't routed into one that has just failed. Needs
  # Kubernetes 1.31. Default: all zones share the requests.
  trafficDistribution: ""
  # For a LoadBalancer or NodePort: Local preserves the clients' addresses, which keys with networks need.
  externalTrafficPolicy: ""
  annotations: {}

ingress:
  enabled: false
  className: ""
  host: ""
  # The Secret with the certificate for the host.
  tlsSecret: ""
  annotations: {}

networkPolicy:
  # Only voters and issuers can reach the Raft port.
  enabled: true
  # Who else can reach the HTTP and Redis ports, as in a rule's "from". Default: everybody.
  clients: []
  # More rules, as in a policy's "ingress", such as for the port of a service mesh.
  extraIngress: []
  # Rules as in a policy's "egress". With any, voters and the restore Job can reach only these, DNS and this release's
  # pods. List the archive's store, the API server, and any webhooks and token issuers. Default: no restriction.
  egress: []

# Both objects need the Prometheus operator.
metrics:
  # The "job" label of the series and the rules. Give each cluster its own.
  job: tidemark
  serviceMonitor:
    enabled: false
    interval: 15s
    labels: {}
  prometheusRule:
    enabled: false
    labels: {}

# Where the voters archive, once you have run "tidemark archive enable". See docs/operations/archive.md.
archive:
  # s3://BUCKET/PREFIX, or file:///archive with a volume.
  url: ""
  # For a store other than AWS, such as https://minio.example.com:9000.
  endpoint: ""
  region: ""
  # A Secret whose keys become variables: AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
  existingSecret: ""
  # For workload identity: annotations of the ServiceAccounts NAME-archive and NAME-restore.
  serviceAccountAnnotations: {}
  # A volume that all voters share, as in a pod's "volumes", without a name. It is mounted at /archive.
  volume: {}

backup:
  enabled: false
  schedule: "0 */6 * * *"
  # Fewer are kept if the volume is full.
  retain: 28
  timeoutSeconds: 3600
  # Default: the claim NAME-backups, which is created once and which an uninstall keeps.
  existingClaim: ""
  storage:
    size: 20Gi
    className: ""

# Creates a new cluster from the archive or a backup. Read docs/operations/restore.md first.
restore:
  enabled: false
  # Restores from archive.url instead of a file.
  fromArchive: false
  # Makes that restore exact, so it needs no bound and no oldClusterStopped. You promise that the cluster was not
  # forced out of the mode sync, and that no plain backup of it was restored.
  neverForced: false
  # Restores even if the old cluster still writes to the archive, and halts it for good.
  fenceLive: false
  # The backup's path in the volume.
  file: ""
  # The volume with the backup, as in a pod's "volumes", without a name. Default: the claim of the backups.
  # With fromArchive, it holds temporary files instead. Default: an emptyDir.
  volume: {}
  # Give one bound: values per second since the backup, or values in total.
  reservedAtMost: null
  raiseBy: null
  # Confirms that no node of the old cluster will ever run again.
  oldClusterStopped: false
  # A time within the next 24 hours, such as "2027-01-01T18:00:00Z". Values that are left behind then can't restore again.
  notAfter: ""
  timeoutSeconds: 3600
  # More options for "tidemark snapshot restore", such as ["--raise-namespace", "tickets=500"].
  extraArgs: []

# Streams the audit events with "tidemark ship".
shipper:
  enabled: false
  # postgresql://USER@HOST/DATABASE, kafka://HOST:PORT/TOPIC, or a directory in one of the volumes.
  to: ""
  extraArgs: []
  # Such as PGPASSWORD from a Secret.
  env: []
  volumes: []
  volumeMounts: []

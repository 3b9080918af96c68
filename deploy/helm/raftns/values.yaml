# docs/operations/kubernetes.md explains how to install, upgrade, grow and recover a cluster.

image:
  # Required. No image is published: build one from the project's Dockerfile and push it to your registry.
  repository: ""
  # The default is the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# Required. A UUID that no other cluster has, from uuidgen. It can never change, because the volumes record it.
clusterId: ""

# Required. A time in UTC, such as 2026-01-31T12:00:00Z. Pods that start before it create a new cluster if all their
# volumes are empty. Later they wait instead, so a cluster that has lost its volumes does not come back empty.
# Set it to an hour from now when you install, and then leave it as it is.
bootstrapUntil: ""

# The number of voters. Run "ns member add" before you raise it, and "ns member remove" before you lower it.
replicas: 3

# The heap of each node. 1g holds 500,000 topics, counted once for each broker name that has them.
heap: 1g

# Unless you name memory here, a pod requests and is limited to twice the heap plus 256 MiB.
# A CPU limit can stall a leader for long enough to cause an election.
resources:
  requests:
    cpu: 500m

# Keys of docs/reference/configuration.md, for example:
#   raft.profile: fast
#   orderMessageEnable: true
config: {}

# More flags for the node's JVM, one in each item, such as -Duser.timezone=UTC.
javaOptions: []

# Names of Secrets that you create. Nodes use their changed content without a restart. The modes raft.tls.mode,
# raft.httpTls and tls.server.mode go into config.
security:
  # Holds the access policy as access.properties.
  policySecret: ""
  # Holds tools.yml, with the key that "ns" uses inside the pods.
  nsCredentialsSecret: ""
  # Holds tls.crt, tls.key and ca.crt for the Raft port, in place of the cluster key that the chart makes. The
  # certificate must name the pods in the headless Service.
  raftTlsSecret: ""
  # The same for the remoting and HTTP ports. Its ca.crt also verifies the certificates of clients.
  tlsSecret: ""
  # The authorities to trust in place of the ca.crt of raftTlsSecret and of tlsSecret, as trust-manager provides them.
  # Each has "configMap" or "secret", and "key" if that is not ca.crt.
  raftTrustBundle: {}
  trustBundle: {}

# RollingUpdate lets Kubernetes replace the pods. With OnDelete you delete them yourself, one at a time. Choose that
# under tools such as Argo CD, which skip the chart's check that all pods are ready.
updateStrategy: RollingUpdate

# Lets "helm upgrade" go on while only some pods are ready, which can cost the majority. Give it with --set, once.
upgradeWithUnreadyPods: false

# Kubernetes does not let these change after the installation.
persistence:
  size: 4Gi
  # The default is the default class of the Kubernetes cluster.
  storageClass: ""

# The names under which the nodes advertise themselves. With "services" that is each pod's own Service, whose address
# never changes. With "pods" it is the name in the headless Service, so a replaced pod waits for the DNS caches.
# The default is "services", but "pods" with security.tlsSecret, whose certificate must have the advertised names.
advertise: ""

# The Service that leads to all pods, ready or not. The pods' own Services are better where they can be reached.
service:
  type: ClusterIP
  annotations: {}

# "required" gives each pod a Kubernetes node of its own. "preferred" lets pods share one, as on a laptop.
# Either way, pods prefer different zones.
antiAffinity: required

# Lets voluntary evictions, such as those of "kubectl drain", take one pod at a time.
podDisruptionBudget:
  enabled: true

# Elects the masters of brokers in controller mode, on port 9878. See docs/operations/failover.md.
failover: false

# Serves clients outside Kubernetes on port 9886, with one Service for each pod. See docs/operations/outer-addresses.md.
outer:
  enabled: false
  # NodePort, LoadBalancer or ClusterIP.
  type: NodePort
  # The node port of the first pod, which those of the others follow. With 0, Kubernetes chooses them.
  firstNodePort: 0
  # Only Local keeps the clients' addresses, which "clients" and raft.hostSharePercent need. A node port then works
  # only on the Kubernetes node of its pod.
  externalTrafficPolicy: Cluster
  annotations: {}
  # NetworkPolicyPeers that may reach this port. If there are none, everyone may.
  clients: []

# A CronJob that backs the cluster up. Its pod has the nodes' image, security contexts, service account, nodeSelector,
# nodeAffinity and tolerations, and reads the cluster key.
backup:
  enabled: false
  # Required. The name of a PersistentVolumeClaim that you create. The backups go into its root.
  claim: ""
  # In the time zone of Kubernetes' controller manager, which is usually UTC.
  schedule: "0 3 * * *"
  # The number of backups to keep.
  keep: 7
  # The nodes report an older backup as overdue. Keep it a little longer than the schedule's interval.
  maxAge: 26h
  resources:
    requests:
      cpu: 100m
      memory: 256Mi
    limits:
      memory: 768Mi
  # These go into the job's pod as they are, such as NS_TLS_CERT and NS_TLS_KEY where nodes demand a certificate.
  podLabels: {}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# Closes the Raft port to everything but the cluster's own pods.
networkPolicy:
  enabled: true
  # NetworkPolicyPeers that may reach the remoting and HTTP ports. If there are none, everyone may.
  clients: []

metrics:
  # Adds the prometheus.io/* annotations to the pods.
  annotations: true
  # Needs the Prometheus Operator.
  podMonitor:
    enabled: false
    interval: 15s
    labels: {}

# /livez and /readyz answer while a node loads its state or waits for others, so the startup probe only has to cover
# the start of the JVM.
probes:
  startup:
    periodSeconds: 2
    timeoutSeconds: 2
    failureThreshold: 90
  liveness:
    periodSeconds: 10
    timeoutSeconds: 5
    failureThreshold: 3
  readiness:
    periodSeconds: 2
    timeoutSeconds: 2
    failureThreshold: 3

# Where the platform assigns the ids, as OpenShift does, set runAsUser, runAsGroup and fsGroup to null. Elsewhere keep
# fsGroup, through which a node reads its cluster key.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  # The default would make the admin token readable by the group at every start.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities:
    drop:
      - ALL

# The DNS domain of the Kubernetes cluster.
clusterDomain: cluster.local

# The name of the StatefulSet and the Service. The default is the release's name, followed by -raftns if it lacks that.
# The node ids and the names of the volumes derive from it, so it can never change.
fullnameOverride: ""

# These go into the pod as they are.
podLabels: {}
podAnnotations: {}
nodeSelector: {}
nodeAffinity: {}
tolerations: []
topologySpreadConstraints: []
priorityClassName: ""
serviceAccountName: ""
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

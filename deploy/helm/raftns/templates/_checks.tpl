{{/* Refuses what values.schema.json cannot express, or could refuse only without saying what to do. */}}
{{- define "raftns.check" -}}
{{- include "raftns.checkImage" . -}}
{{- include "raftns.checkClusterId" . -}}
{{- include "raftns.checkBootstrapUntil" . -}}
{{- include "raftns.checkName" . -}}
{{- include "raftns.checkMemory" . -}}
{{- include "raftns.checkSettings" . -}}
{{- include "raftns.checkBackup" . -}}
{{- include "raftns.checkAgainstRunningCluster" . -}}
{{- end -}}

{{/* Fails with the items of a list as one sentence. */}}
{{- define "raftns.refuse" -}}
{{- fail (join " " .) -}}
{{- end -}}

{{- define "raftns.checkImage" -}}
{{- if not .Values.image.repository -}}
  {{- include "raftns.refuse" (list
    "image.repository is not set. No image of raftns is published: build one from the project's Dockerfile,"
    "push it to your registry and name it here.") -}}
{{- end -}}
{{- end -}}

{{- define "raftns.checkClusterId" -}}
{{- if not (regexMatch "^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$" .Values.clusterId) -}}
  {{- include "raftns.refuse" (list
    "clusterId" (quote .Values.clusterId) "is not a UUID. For a new cluster, make one with uuidgen."
    "For an existing one, pass the values that it has: \"helm get values\" prints them.") -}}
{{- end -}}
{{- end -}}

{{- define "raftns.checkBootstrapUntil" -}}
{{- $layout := "2006-01-02T15:04:05Z" -}}
{{- $until := .Values.bootstrapUntil -}}
{{- $inAnHour := dateInZone $layout (dateModify "1h" now) "UTC" -}}
{{- if ne $until (dateInZone $layout (toDate "2006-01-02T15:04:05Z07:00" $until) "UTC") -}}
  {{- include "raftns.refuse" (list
    "bootstrapUntil" (quote $until) "is not a time in UTC. Until that time, empty pods may create a new cluster."
    "To install one, set it to an hour from now:" $inAnHour) -}}
{{- else if gt $until (dateInZone $layout (dateModify "168h" now) "UTC") -}}
  {{- include "raftns.refuse" (list
    "bootstrapUntil" (quote $until) "is more than a week away. Until then, a cluster that lost its volumes would"
    "come back empty. Set it to an hour from now:" $inAnHour) -}}
{{- end -}}
{{- end -}}

{{/* Kubernetes appends 11 characters to a StatefulSet's name for a label, which may have 63. */}}
{{- define "raftns.checkName" -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$" (include "raftns.name" .)) -}}
  {{- include "raftns.refuse" (list
    "The name" (include "raftns.name" . | quote) "must start with a letter and have at most 52 lower-case letters,"
    "digits and dashes. Choose another release name, or set fullnameOverride.") -}}
{{- end -}}
{{- end -}}

{{- define "raftns.checkMemory" -}}
{{- $heap := include "raftns.heapMebibytes" . | int -}}
{{- if lt $heap 128 -}}
  {{- include "raftns.refuse" (list "heap" .Values.heap "is too small for a node. Set at least 128m.") -}}
{{- end -}}
{{- with dig "limits" "memory" "" .Values.resources -}}
  {{- $limit := toString . -}}
  {{- $least := add $heap 256 -}}
  {{- if lt (include "raftns.bytes" $limit | int64) (mul $least 1048576) -}}
    {{- include "raftns.refuse" (list
      "resources.limits.memory" $limit "is too small for a heap of" (printf "%s," $.Values.heap) "which a node fills"
      "under load. Set at least" (printf "%dMi," $least) "lower the heap, or leave the limit to the chart.") -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* Refuses settings that would contradict the Services, the volume or the rules for founding. */}}
{{- define "raftns.checkSettings" -}}
{{- $fixed := "the Services and probes depend on it" -}}
{{- $reasons := dict
  "RAFTNS_RAFT_CLUSTER_ID" "set clusterId"
  "RAFTNS_RAFT_PEERS" "set replicas"
  "RAFTNS_RAFT_BOOTSTRAP" "set bootstrapUntil"
  "BOOTSTRAP_UNTIL" "set bootstrapUntil"
  "RAFTNS_HEAP" "set heap"
  "RAFTNS_RAFT_OUTER_PORT" "set outer.enabled"
  "RAFTNS_JAVA_OPTS" "set javaOptions"
  "RAFTNS_RAFT_RESTORE_FROM" "copy the backup to /var/lib/raftns/restore.backup in one pod"
  "RAFTNS_RAFT_NODE_ID" "a node's id is the name of its pod"
  "RAFTNS_RAFT_NODE_ID_FROM_HOST_NAME" "a node's id is the name of its pod"
  "RAFTNS_RAFT_DATA_DIR" "the data must be on the pod's volume"
  "RAFTNS_LISTEN_PORT" $fixed
  "RAFTNS_BIND_ADDRESS" $fixed
  "RAFTNS_RAFT_BIND_ADDRESS" $fixed
  "RAFTNS_RAFT_OUTER_BIND_ADDRESS" $fixed
  "RAFTNS_RAFT_HTTP_PORT" $fixed -}}
{{- range $name, $_ := include "raftns.securityVariables" . | fromJson -}}
  {{- $_ := set $reasons $name "it follows from the Secrets in security" -}}
{{- end -}}
{{- $_ := set $reasons "RAFTNS_RAFT_CLUSTER_KEY" (include "raftns.clusterKeyName" . | printf "the key is in the Secret %s") -}}
{{- if (.Values.backup).enabled -}}
  {{- $_ := set $reasons "RAFTNS_RAFT_BACKUP_MAX_AGE" "set backup.maxAge" -}}
{{- end -}}
{{- $sources := dict -}}
{{- range $name, $_ := include "raftns.configVariables" . | fromJson -}}
  {{- $_ := set $sources $name "config" -}}
{{- end -}}
{{- range .Values.extraEnv -}}
  {{- $_ := set $sources .name "extraEnv" -}}
{{- end -}}
{{- range $name, $source := $sources -}}
  {{- with get $reasons $name -}}
    {{- fail (printf "%s sets %s, which belongs to the chart. Remove it; %s." $source $name .) -}}
  {{- end -}}
{{- end -}}
{{- $hasTlsSecret := hasKey (include "raftns.secrets" . | fromJson) "remoting-tls" -}}
{{- range .Values.javaOptions -}}
  {{- if regexMatch "^-(Xm[sx]|D(raft\\.|listenPort|bindAddress))" . -}}
    {{- fail (printf "javaOptions has %s, which would override the chart. Use the values heap and config." .) -}}
  {{- end -}}
  {{- if and $hasTlsSecret (regexMatch "^-Dtls\\.(config|test|server)\\." .) -}}
    {{- $name := regexFind "^[^=]*" . -}}
    {{- fail (printf "javaOptions has %s beside security.tlsSecret. Remove it; tls.server.mode goes into config." $name) -}}
  {{- end -}}
{{- end -}}
{{- range $label := list "app.kubernetes.io/name" "app.kubernetes.io/instance" -}}
  {{- if hasKey ($.Values.podLabels | default dict) $label -}}
    {{- fail (printf "podLabels sets %s, by which the Services find the pods. Remove it." $label) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "raftns.checkBackup" -}}
{{- if and (.Values.backup).enabled (not .Values.backup.claim) -}}
  {{- include "raftns.refuse" (list
    "backup.claim is not set. Create a PersistentVolumeClaim for the backups, and name it here."
    "The chart makes none, so that the backups outlast the release and the nodes' volumes.") -}}
{{- end -}}
{{- range $label := list "app.kubernetes.io/name" "app.kubernetes.io/instance" -}}
  {{- if hasKey (($.Values.backup).podLabels | default dict) $label -}}
    {{- fail (printf "backup.podLabels sets %s, which tells the job's pods from the nodes. Remove it." $label) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* "lookup" finds nothing under "helm template", so only "helm install" and "helm upgrade" make these checks. */}}
{{- define "raftns.checkAgainstRunningCluster" -}}
{{- $name := include "raftns.name" . -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- $clusterId := dig "metadata" "annotations" "raftns/cluster-id" "" . -}}
  {{- if and $clusterId (ne $clusterId (lower $.Values.clusterId)) -}}
    {{- include "raftns.refuse" (list
      "clusterId is" $.Values.clusterId "but the running cluster has" $clusterId
      "and its nodes would refuse their volumes. Set it back.") -}}
  {{- end -}}
  {{- range .spec.volumeClaimTemplates -}}
    {{- $size := .spec.resources.requests.storage -}}
    {{- $class := .spec.storageClassName | default "" -}}
    {{- $resized := ne (include "raftns.bytes" $size) (include "raftns.bytes" $.Values.persistence.size) -}}
    {{- if or $resized (ne $class $.Values.persistence.storageClass) -}}
      {{- include "raftns.refuse" (list
        "Kubernetes does not let persistence change. Set size back to" $size "and storageClass to"
        (printf "%q." $class) "To enlarge a volume, edit its claim, such as" (printf "data-%s-0." $name)) -}}
    {{- end -}}
  {{- end -}}
  {{- $ready := list -}}
  {{- $unready := list -}}
  {{- range $ordinal := until (int .spec.replicas) -}}
    {{- $pod := printf "%s-%d" $name $ordinal -}}
    {{- $isReady := include "raftns.isReady" (lookup "v1" "Pod" $.Release.Namespace $pod) -}}
    {{- if lt $ordinal (int $.Values.replicas) -}}
      {{- if $isReady }}{{ $ready = append $ready $pod }}{{ else }}{{ $unready = append $unready $pod }}{{ end -}}
    {{- else if $isReady -}}
      {{- /* A node that was removed from the cluster exits, and its pod is unready a moment later. */ -}}
      {{- include "raftns.refuse" (list
        "replicas is" $.Values.replicas "but" $pod "is still ready, and stopping a voter could cost the majority."
        "If you have just removed it, try again in a few seconds."
        "Otherwise first run: kubectl -n" $.Release.Namespace "exec" (printf "%s-0" $name) "-- ns member remove" $pod) -}}
    {{- end -}}
  {{- end -}}
  {{- /* Kubernetes stops the highest pod whatever the state of the others. If none is ready, no majority is at stake. */ -}}
  {{- if and $ready $unready (ne (toString $.Values.updateStrategy) "OnDelete") (not $.Values.upgradeWithUnreadyPods) -}}
    {{- include "raftns.refuse" (list
      "Not ready:" (printf "%s." (join ", " $unready)) "An upgrade may stop a further pod, which could cost the majority."
      "Wait until all are ready, or add --set upgradeWithUnreadyPods=true.") -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* Gives some text if a pod is ready and is not being deleted. */}}
{{- define "raftns.isReady" -}}
{{- if not (dig "metadata" "deletionTimestamp" "" .) -}}
  {{- range dig "status" "conditions" list . -}}
    {{- if and (eq .type "Ready") (eq .status "True") }}ready{{ end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/* A quantity such as 4Gi in bytes. Kubernetes may store it with another unit, "m" among them. */}}
{{- define "raftns.bytes" -}}
{{- $units := dict "m" 1e-3 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12
  "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $unit := regexFind "[a-zA-Z]*$" . -}}
{{- mulf (trimSuffix $unit .) (get $units $unit) | int64 -}}
{{- end -}}

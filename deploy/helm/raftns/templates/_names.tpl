{{/* The name of the StatefulSet and of the Service for clients. Pod N, and its node id, is this name and -N. */}}
{{- define "raftns.name" -}}
{{- $default := ternary .Release.Name (printf "%s-raftns" .Release.Name) (contains "raftns" .Release.Name) -}}
{{- .Values.fullnameOverride | default $default -}}
{{- end -}}

{{- define "raftns.headlessName" -}}
{{ include "raftns.name" . }}-headless
{{- end -}}

{{- define "raftns.clusterKeyName" -}}
{{ include "raftns.name" . }}-cluster-key
{{- end -}}

{{/* The name of a CronJob may have 52 characters. */}}
{{- define "raftns.backupName" -}}
{{ include "raftns.name" . | trunc 45 | trimSuffix "-" }}-backup
{{- end -}}

{{- define "raftns.image" -}}
{{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
{{- end -}}

{{/* What follows a pod's name in the DNS name of its own Service, whose address outlasts the pod. */}}
{{- define "raftns.serviceDomain" -}}
{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/* What follows a pod's name in the DNS name of its present address. */}}
{{- define "raftns.podDomain" -}}
{{ include "raftns.headlessName" . }}.{{ include "raftns.serviceDomain" . }}
{{- end -}}

{{/* Gives "services" or "pods". Clients check advertised names against the certificate, which may name only the pods. */}}
{{- define "raftns.advertise" -}}
{{- $hasTlsSecret := hasKey (include "raftns.secrets" . | fromJson) "remoting-tls" -}}
{{- .Values.advertise | default (ternary "pods" "services" $hasTlsSecret) -}}
{{- end -}}

{{- define "raftns.advertisedDomain" -}}
{{- include (eq (include "raftns.advertise" .) "pods" | ternary "raftns.podDomain" "raftns.serviceDomain") . -}}
{{- end -}}

{{/* A name that the certificates have under either value of advertise. */}}
{{- define "raftns.certifiedName" -}}
{{ include "raftns.name" . }}-0.{{ include "raftns.podDomain" . }}
{{- end -}}

{{/* The value of raft.peers. */}}
{{- define "raftns.peers" -}}
{{- range $ordinal := until (int .Values.replicas) -}}
{{- $pod := printf "%s-%d" (include "raftns.name" $) $ordinal -}}
{{ if $ordinal }},{{ end }}{{ $pod }}={{ $pod }}.{{ include "raftns.advertisedDomain" $ }}:9876:19876
{{- end -}}
{{- end -}}

{{/* The value of namesrvAddr for brokers. */}}
{{- define "raftns.namesrvAddr" -}}
{{- range $ordinal := until (int .Values.replicas) -}}
{{ if $ordinal }};{{ end }}{{ include "raftns.name" $ }}-{{ $ordinal }}.{{ include "raftns.advertisedDomain" $ }}:9876
{{- end -}}
{{- end -}}

{{/* A selector cannot change, so these name no version. */}}
{{- define "raftns.selectorLabels" -}}
app.kubernetes.io/name: raftns
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* These differ from the nodes' labels, so that no Service, budget or monitor takes a backup's pod for a node. */}}
{{- define "raftns.backupLabels" -}}
app.kubernetes.io/name: raftns-backup
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "raftns.labels" -}}
{{ include "raftns.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

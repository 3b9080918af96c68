{{- range $ordinal := until (int .Values.replicas) }}
{{- $pod := printf "%s-%d" (include "raftns.name" $) $ordinal }}
---
# Gives a pod an address that its replacement keeps, so that no node, broker or client waits for a DNS cache.
apiVersion: v1
kind: Service
metadata:
  name: {{ $pod }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "raftns.labels" $ | nindent 4 }}
  annotations:
    # Nodes and brokers still use it during a rollback to a chart that lacks it.
    helm.sh/resource-policy: keep
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "raftns.selectorLabels" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ $pod }}
  ports:
    {{- include "raftns.podPorts" $ | nindent 4 }}
{{- end }}

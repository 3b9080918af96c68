{{- if (.Values.outer).enabled }}
{{- range $ordinal := until (int .Values.replicas) }}
{{- $pod := printf "%s-%d" (include "raftns.name" $) $ordinal }}
---
# Exposes only the outer port. Each pod has its own, so that a client can leave a node that hangs.
apiVersion: v1
kind: Service
metadata:
  name: {{ $pod }}-outer
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "raftns.labels" $ | nindent 4 }}
    app.kubernetes.io/component: outer
  {{- with $.Values.outer.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- $type := $.Values.outer.type | default "NodePort" }}
  type: {{ $type }}
  {{- if ne $type "ClusterIP" }}
  externalTrafficPolicy: {{ $.Values.outer.externalTrafficPolicy | default "Cluster" }}
  {{- end }}
  publishNotReadyAddresses: true
  selector:
    {{- include "raftns.selectorLabels" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ $pod }}
  ports:
    - name: outer
      port: 9886
      targetPort: outer
      {{- if and $.Values.outer.firstNodePort (ne $type "ClusterIP") }}
      nodePort: {{ add $.Values.outer.firstNodePort $ordinal }}
      {{- end }}
{{- end }}
{{- end }}

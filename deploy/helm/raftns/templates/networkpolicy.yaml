{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "raftns.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "raftns.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "raftns.selectorLabels" . | nindent 6 }}
  policyTypes:
    - Ingress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "raftns.selectorLabels" . | nindent 14 }}
    - ports:
        - port: 9876
        - port: 29876
        {{- if .Values.failover }}
        - port: 9878
        {{- end }}
      {{- with .Values.networkPolicy.clients }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- if (.Values.backup).enabled }}
    - ports:
        - port: 9876
      from:
        - podSelector:
            matchLabels:
              {{- include "raftns.backupLabels" . | nindent 14 }}
    {{- end }}
    {{- if (.Values.outer).enabled }}
    - ports:
        - port: 9886
      {{- with .Values.outer.clients }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
{{- end }}

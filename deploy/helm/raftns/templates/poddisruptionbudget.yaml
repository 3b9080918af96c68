{{- if .Values.podDisruptionBudget.enabled -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "raftns.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "raftns.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "raftns.selectorLabels" . | nindent 6 }}
{{- end }}

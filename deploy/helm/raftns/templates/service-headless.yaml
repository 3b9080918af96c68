# Gives each pod its DNS name. Nodes need each other to become ready, so the names must not wait for readiness.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "raftns.headlessName" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "raftns.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "raftns.selectorLabels" . | nindent 4 }}
  ports:
    {{- include "raftns.podPorts" . | nindent 4 }}

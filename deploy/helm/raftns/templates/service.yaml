# Leads clients to all pods. One that has restarted without a quorum is not ready, but serves lookups. One that must not
# serve keeps its remoting port closed.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "raftns.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "raftns.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  publishNotReadyAddresses: true
  selector:
    {{- include "raftns.selectorLabels" . | nindent 4 }}
  ports:
    - name: remoting
      port: 9876
      targetPort: remoting
    - name: http
      port: 29876
      targetPort: http

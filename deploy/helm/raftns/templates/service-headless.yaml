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
    - name: remoting
      port: 9876
      targetPort: remoting
    - name: raft
      port: 19876
      targetPort: raft
    - name: http
      port: 29876
      targetPort: http
    {{- if .Values.failover }}
    - name: controller
      port: 9878
      targetPort: controller
    {{- end }}

{{- include "raftns.check" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "raftns.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "raftns.labels" . | nindent 4 }}
  annotations:
    raftns/cluster-id: {{ lower .Values.clusterId | quote }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ include "raftns.headlessName" . }}
  # No pod is ready before the others run, so they must start together. Updates still take one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    {{- if eq (toString .Values.updateStrategy) "OnDelete" }}
    type: OnDelete
    {{- else }}
    type: RollingUpdate
    # Without this, a pod that is deleted during an update returns with the former values.
    rollingUpdate:
      partition: 0
    {{- end }}
  # A node that has only just started takes over the leadership more slowly.
  minReadySeconds: 15
  selector:
    matchLabels:
      {{- include "raftns.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "raftns.selectorLabels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- $annotations := deepCopy (.Values.podAnnotations | default dict) }}
      {{- if .Values.metrics.annotations }}
      {{- $_ := merge $annotations (dict "prometheus.io/scrape" "true" "prometheus.io/port" "29876") }}
      {{- end }}
      {{- with $annotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: false
      # A Service named raftns would add variables such as RAFTNS_PORT, which look like settings.
      enableServiceLinks: false
      # A node cuts its own stop short after 20 s.
      terminationGracePeriodSeconds: 30
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      {{- with .Values.podSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      affinity:
        {{- with .Values.nodeAffinity }}
        nodeAffinity:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        podAntiAffinity:
          {{- $preferApart := list "topology.kubernetes.io/zone" }}
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "raftns.selectorLabels" . | nindent 18 }}
          {{- else }}
          {{- $preferApart = append $preferApart "kubernetes.io/hostname" }}
          {{- end }}
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range $preferApart }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels:
                    {{- include "raftns.selectorLabels" $ | nindent 20 }}
            {{- end }}
      containers:
        - name: raftns
          image: {{ include "raftns.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command:
            - bash
            - -c
            - |
              {{- .Files.Get "files/start.sh" | trim | nindent 14 }}
          env:
            - name: BOOTSTRAP_UNTIL
              value: {{ quote .Values.bootstrapUntil }}
            - name: RESTORE_FILE
              value: /var/lib/raftns/restore.backup
            - name: RAFTNS_RAFT_DATA_DIR
              value: /var/lib/raftns/data
            - name: RAFTNS_RAFT_CLUSTER_ID
              value: {{ lower .Values.clusterId | quote }}
            - name: RAFTNS_RAFT_NODE_ID_FROM_HOST_NAME
              value: "true"
            - name: RAFTNS_RAFT_PEERS
              value: {{ include "raftns.peers" . | quote }}
            # The advertised name leads to a Service, or may still lead to the pod's former address.
            - name: RAFTNS_RAFT_BIND_ADDRESS
              value: 0.0.0.0
            {{- if .Values.failover }}
            - name: RAFTNS_ENABLE_CONTROLLER_IN_NAMESRV
              value: "true"
            - name: RAFTNS_RAFT_CONTROLLER_PORT
              value: "9878"
            {{- end }}
            {{- if (.Values.outer).enabled }}
            - name: RAFTNS_RAFT_OUTER_PORT
              value: "9886"
            {{- end }}
            {{- if (.Values.backup).enabled }}
            - name: RAFTNS_RAFT_BACKUP_MAX_AGE
              value: {{ quote .Values.backup.maxAge }}
            {{- end }}
            - name: RAFTNS_HEAP
              value: {{ quote .Values.heap }}
            {{- with .Values.javaOptions }}
            - name: RAFTNS_JAVA_OPTS
              value: {{ join " " . | include "raftns.literal" }}
            {{- end }}
            {{- $variables := include "raftns.configVariables" . | fromJson }}
            {{- $_ := include "raftns.securityDefaults" . | fromJson | merge $variables }}
            {{- range $name, $value := include "raftns.securityVariables" . | fromJson | merge $variables }}
            - name: {{ quote $name }}
              value: {{ include "raftns.literal" $value }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: remoting
              containerPort: 9876
            - name: raft
              containerPort: 19876
            - name: http
              containerPort: 29876
            {{- if .Values.failover }}
            - name: controller
              containerPort: 9878
            {{- end }}
            {{- if (.Values.outer).enabled }}
            - name: outer
              containerPort: 9886
            {{- end }}
          {{- range $probe, $path := dict "startup" "/livez" "liveness" "/livez" "readiness" "/readyz?strict" }}
          {{ $probe }}Probe:
            {{- merge (dict "httpGet" (dict "path" $path "port" "http")) (get $.Values.probes $probe) | toYaml | nindent 12 }}
          {{- end }}
          # Shows why a node refused to start in "kubectl describe pod".
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            {{- include "raftns.resources" . | nindent 12 }}
          {{- with .Values.securityContext }}
          securityContext:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/raftns
            # RocksDB and Netty unpack their native libraries here.
            - name: tmp
              mountPath: /tmp
            # Whole directories, because Kubernetes does not update a file that is mounted with subPath.
            - name: cluster-key
              mountPath: /etc/raftns/cluster-key
              readOnly: true
            {{- range $volume, $_ := merge (include "raftns.secrets" . | fromJson) (include "raftns.bundles" . | fromJson) }}
            - name: {{ $volume }}
              mountPath: /etc/raftns/{{ $volume }}
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        # A single node needs no key, nor does one with raftTlsSecret. Any other says how to make one.
        - name: cluster-key
          secret:
            secretName: {{ include "raftns.clusterKeyName" . }}
            defaultMode: 0440
            optional: true
        {{- range $volume, $secret := include "raftns.secrets" . | fromJson }}
        - name: {{ $volume }}
          secret:
            secretName: {{ quote $secret }}
            defaultMode: 0440
        {{- end }}
        {{- range $volume, $bundle := include "raftns.bundles" . | fromJson }}
        - name: {{ $volume }}
          {{- include "raftns.bundleSource" $bundle | nindent 10 }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}

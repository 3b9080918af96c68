{{- if (.Values.backup).enabled -}}
{{- $backup := .Values.backup -}}
{{- $bundle := get (include "raftns.bundles" . | fromJson) "remoting-trust" -}}
{{- $tlsSecret := get (include "raftns.secrets" . | fromJson) "remoting-tls" -}}
{{- $variables := dict "NAMESRV_ADDR" (include "raftns.namesrvAddr" .) -}}
{{- $_ := set $variables "NS_TOKEN_FILE" "/etc/raftns/cluster-key/cluster.pem" -}}
{{- if $tlsSecret -}}
  {{- $_ := set $variables "NS_TLS_CA" "/etc/raftns/remoting-trust/ca.crt" -}}
  {{- $_ := set $variables "NS_TLS_SERVER_NAME" (include "raftns.certifiedName" .) -}}
{{- end -}}
{{- range $backup.extraEnv -}}
  {{- $_ := unset $variables .name -}}
{{- end -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "raftns.backupName" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "raftns.labels" . | nindent 4 }}
spec:
  schedule: {{ quote $backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # Ends a job whose pod hangs or never starts, since it would hold up all later ones.
      activeDeadlineSeconds: 1800
      template:
        metadata:
          labels:
            {{- include "raftns.backupLabels" . | nindent 12 }}
            {{- with $backup.podLabels }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        spec:
          restartPolicy: Never
          {{- with .Values.serviceAccountName }}
          serviceAccountName: {{ quote . }}
          {{- end }}
          automountServiceAccountToken: false
          enableServiceLinks: false
          {{- with .Values.image.pullSecrets }}
          imagePullSecrets:
            {{- range . }}
            - name: {{ quote . }}
            {{- end }}
          {{- end }}
          {{- with .Values.podSecurityContext }}
          securityContext:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.nodeSelector }}
          nodeSelector:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.tolerations }}
          tolerations:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.nodeAffinity }}
          affinity:
            nodeAffinity:
              {{- toYaml . | nindent 14 }}
          {{- end }}
          containers:
            - name: backup
              image: {{ include "raftns.image" . }}
              imagePullPolicy: {{ .Values.image.pullPolicy }}
              command: [ns, backup, --keep, {{ int $backup.keep | quote }}, --wait, 5m, /backups]
              env:
                {{- range $name, $value := $variables }}
                - name: {{ $name }}
                  value: {{ quote $value }}
                {{- end }}
                {{- with $backup.extraEnv }}
                {{- toYaml . | nindent 16 }}
                {{- end }}
              terminationMessagePolicy: FallbackToLogsOnError
              {{- with $backup.resources }}
              resources:
                {{- toYaml . | nindent 16 }}
              {{- end }}
              {{- with .Values.securityContext }}
              securityContext:
                {{- toYaml . | nindent 16 }}
              {{- end }}
              volumeMounts:
                - name: backups
                  mountPath: /backups
                - name: tmp
                  mountPath: /tmp
                - name: cluster-key
                  mountPath: /etc/raftns/cluster-key
                  readOnly: true
                {{- if $tlsSecret }}
                - name: remoting-trust
                  mountPath: /etc/raftns/remoting-trust
                  readOnly: true
                {{- end }}
                {{- with $backup.extraVolumeMounts }}
                {{- toYaml . | nindent 16 }}
                {{- end }}
          volumes:
            - name: backups
              persistentVolumeClaim:
                claimName: {{ quote $backup.claim }}
            - name: tmp
              emptyDir: {}
            # ns derives the admin token from it. Without the Secret, ns names the missing file.
            - name: cluster-key
              secret:
                secretName: {{ include "raftns.clusterKeyName" . }}
                defaultMode: 0440
                optional: true
            {{- if $tlsSecret }}
            # Only the authorities, and not the nodes' private key.
            - name: remoting-trust
              {{- include "raftns.bundleSource" ($bundle | default (dict "secret" $tlsSecret)) | nindent 14 }}
            {{- end }}
            {{- with $backup.extraVolumes }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
{{- end }}

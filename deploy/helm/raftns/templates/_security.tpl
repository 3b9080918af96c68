{{/* The Secrets that .Values.security names, in JSON. Each key is the name of a volume and of its directory. */}}
{{- define "raftns.secrets" -}}
{{- $security := .Values.security | default dict -}}
{{- $secrets := dict -}}
{{- range $volume, $value := dict
  "access-policy" "policySecret"
  "ns-credentials" "nsCredentialsSecret"
  "raft-tls" "raftTlsSecret"
  "remoting-tls" "tlsSecret" -}}
  {{- with get $security $value -}}
    {{- $_ := set $secrets $volume . -}}
  {{- end -}}
{{- end -}}
{{- toJson $secrets -}}
{{- end -}}

{{/* The trust bundles that .Values.security names, in JSON, by the names of their volumes. */}}
{{- define "raftns.bundles" -}}
{{- $security := .Values.security | default dict -}}
{{- $bundles := dict -}}
{{- range $volume, $names := dict
  "raft-trust" (list "raftTrustBundle" "raftTlsSecret")
  "remoting-trust" (list "trustBundle" "tlsSecret") -}}
  {{- with get $security (first $names) -}}
    {{- if eq (empty .secret) (empty .configMap) -}}
      {{- fail (printf "security.%s needs either configMap or secret." (first $names)) -}}
    {{- else if not (get $security (last $names)) -}}
      {{- fail (printf "security.%s has no effect without security.%s. Set both." (first $names) (last $names)) -}}
    {{- end -}}
    {{- $_ := set $bundles $volume . -}}
  {{- end -}}
{{- end -}}
{{- toJson $bundles -}}
{{- end -}}

{{/* The source of a volume that has one trust bundle as ca.crt. */}}
{{- define "raftns.bundleSource" -}}
{{- if .secret -}}
secret:
  secretName: {{ quote .secret }}
{{- else -}}
configMap:
  name: {{ quote .configMap }}
{{- end }}
  items:
    - key: {{ .key | default "ca.crt" | quote }}
      path: ca.crt
{{- end -}}

{{/* The variables that follow from the Secrets unless config or extraEnv sets them, in JSON. */}}
{{- define "raftns.securityDefaults" -}}
{{- $secrets := include "raftns.secrets" . | fromJson -}}
{{- $defaults := dict -}}
{{- $_ := set $defaults "RAFTNS_RAFT_HTTP_HOSTS" (printf "%s.%s" (include "raftns.name" .) (include "raftns.serviceDomain" .)) -}}
{{- $_ := set $defaults "NS_TOKEN_FILE" "/var/lib/raftns/data/admin-token" -}}
{{- if hasKey $secrets "remoting-tls" -}}
  {{- $_ := set $defaults "RAFTNS_TLS_SERVER_NEED_CLIENT_AUTH" "optional" -}}
{{- end -}}
{{- if hasKey $secrets "raft-tls" -}}
  {{- $_ := set $defaults "RAFTNS_RAFT_TLS_SHARED_NAME" (include "raftns.certifiedName" .) -}}
{{- end -}}
{{- range .Values.extraEnv -}}
  {{- $_ := unset $defaults .name -}}
{{- end -}}
{{- toJson $defaults -}}
{{- end -}}

{{/* The environment variables that lead the node and "ns" to the files of those Secrets, in JSON. */}}
{{- define "raftns.securityVariables" -}}
{{- $bundles := include "raftns.bundles" . | fromJson -}}
{{- $raftTrust := hasKey $bundles "raft-trust" | ternary "trust" "tls" | printf "/etc/raftns/raft-%s/ca.crt" -}}
{{- $trust := hasKey $bundles "remoting-trust" | ternary "trust" "tls" | printf "/etc/raftns/remoting-%s/ca.crt" -}}
{{- $byVolume := dict
  "access-policy" (dict "RAFTNS_RAFT_ACCESS_POLICY" "/etc/raftns/access-policy/access.properties")
  "ns-credentials" (dict "NS_CREDENTIALS" "/etc/raftns/ns-credentials/tools.yml")
  "raft-tls" (dict
    "RAFTNS_RAFT_TLS_CERT_PATH" "/etc/raftns/raft-tls/tls.crt"
    "RAFTNS_RAFT_TLS_KEY_PATH" "/etc/raftns/raft-tls/tls.key"
    "RAFTNS_RAFT_TLS_TRUST_CERT_PATH" $raftTrust)
  "remoting-tls" (dict
    "RAFTNS_TLS_TEST_MODE_ENABLE" "false"
    "RAFTNS_TLS_SERVER_CERT_PATH" "/etc/raftns/remoting-tls/tls.crt"
    "RAFTNS_TLS_SERVER_KEY_PATH" "/etc/raftns/remoting-tls/tls.key"
    "RAFTNS_TLS_SERVER_TRUST_CERT_PATH" $trust
    "RAFTNS_TLS_SERVER_AUTH_CLIENT" "true"
    "NS_TLS_CA" $trust
    "NS_TLS_SERVER_NAME" (include "raftns.certifiedName" .)) -}}
{{- $variables := dict "RAFTNS_RAFT_CLUSTER_KEY" "/etc/raftns/cluster-key/cluster.pem" -}}
{{- range $volume, $_ := include "raftns.secrets" . | fromJson -}}
  {{- $_ := merge $variables (get $byVolume $volume) -}}
{{- end -}}
{{- toJson $variables -}}
{{- end -}}

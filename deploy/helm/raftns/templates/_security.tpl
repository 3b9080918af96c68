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

{{/* The environment variables that lead the node and "ns" to the files of those Secrets, in JSON. */}}
{{- define "raftns.securityVariables" -}}
{{- $byVolume := dict
  "access-policy" (dict "RAFTNS_RAFT_ACCESS_POLICY" "/etc/raftns/access-policy/access.properties")
  "ns-credentials" (dict "NS_CREDENTIALS" "/etc/raftns/ns-credentials/tools.yml")
  "raft-tls" (dict
    "RAFTNS_RAFT_TLS_CERT_PATH" "/etc/raftns/raft-tls/tls.crt"
    "RAFTNS_RAFT_TLS_KEY_PATH" "/etc/raftns/raft-tls/tls.key"
    "RAFTNS_RAFT_TLS_TRUST_CERT_PATH" "/etc/raftns/raft-tls/ca.crt")
  "remoting-tls" (dict
    "RAFTNS_TLS_TEST_MODE_ENABLE" "false"
    "RAFTNS_TLS_SERVER_CERT_PATH" "/etc/raftns/remoting-tls/tls.crt"
    "RAFTNS_TLS_SERVER_KEY_PATH" "/etc/raftns/remoting-tls/tls.key"
    "RAFTNS_TLS_SERVER_TRUST_CERT_PATH" "/etc/raftns/remoting-tls/ca.crt"
    "RAFTNS_TLS_SERVER_NEED_CLIENT_AUTH" "optional"
    "RAFTNS_TLS_SERVER_AUTH_CLIENT" "true"
    "NS_TLS_CA" "/etc/raftns/remoting-tls/ca.crt"
    "NS_TLS_SERVER_NAME" (printf "%s-0.%s" (include "raftns.name" .) (include "raftns.podDomain" .))) -}}
{{- $variables := dict -}}
{{- range $volume, $_ := include "raftns.secrets" . | fromJson -}}
  {{- $_ := merge $variables (get $byVolume $volume) -}}
{{- end -}}
{{- toJson $variables -}}
{{- end -}}

{{/* The mode has no default: enforcing would cut the first restarted pod off, and permissive protects nothing. */}}
{{- define "raftns.checkRaftTlsMode" -}}
{{- $hasSecret := hasKey (include "raftns.secrets" . | fromJson) "raft-tls" -}}
{{- if and $hasSecret (not (hasKey (include "raftns.configVariables" . | fromJson) "RAFTNS_RAFT_TLS_MODE")) -}}
  {{- include "raftns.refuse" (list
    "security.raftTlsSecret needs raft.tls.mode in config. Set enforcing for a new cluster."
    "For a running one, upgrade with permissive first.") -}}
{{- end -}}
{{- end -}}

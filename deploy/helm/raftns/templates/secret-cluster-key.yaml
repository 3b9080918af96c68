{{- /*
The key is made only if Helm reaches Kubernetes and finds none, so "helm template" never prints one and no sync changes
it. A list is not empty wherever Helm reaches Kubernetes, even without items. As a hook, the Secret outlasts upgrades
that do not render it.
*/ -}}
{{- $name := include "raftns.clusterKeyName" . -}}
{{- if and (lookup "apps/v1" "StatefulSet" .Release.Namespace "") (not (lookup "v1" "Secret" .Release.Namespace $name)) -}}
{{- $made := genSelfSignedCertWithKey "raftns" nil nil 36500 (genPrivateKey "ecdsa") -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "raftns.selectorLabels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
data:
  cluster.pem: {{ print $made.Cert $made.Key | b64enc }}
{{- end }}

{{/* The keys of .Values.config as environment variables, in JSON. "--set config.raft.profile=fast" nests its key. */}}
{{- define "raftns.configVariables" -}}
{{- $config := .Values.config | default dict -}}
{{- $keys := omit $config "raft" -}}
{{- range $key, $value := $config.raft -}}
  {{- $_ := set $keys (printf "raft.%s" $key) $value -}}
{{- end -}}
{{- $variables := dict -}}
{{- range $key, $value := $keys -}}
  {{- $name := regexReplaceAll "([a-z0-9])([A-Z])" $key "${1}_${2}" | replace "." "_" | upper | printf "RAFTNS_%s" -}}
  {{- /* toString would write a large number with an exponent. */ -}}
  {{- $_ := set $variables $name (ternary $value (toJson $value) (kindIs "string" $value)) -}}
{{- end -}}
{{- toJson $variables -}}
{{- end -}}

{{/* Text as the value of a variable. Kubernetes would replace $(NAME) in it, and turns $$ into $. */}}
{{- define "raftns.literal" -}}
{{- replace "$" "$$" . | quote -}}
{{- end -}}

{{- define "raftns.heapMebibytes" -}}
{{- mul (regexFind "[0-9]+" .Values.heap) (ternary 1024 1 (hasSuffix "g" .Values.heap)) -}}
{{- end -}}

{{/* A node may use as much outside its heap as inside. The rest is for an "ns" command that runs in the pod. */}}
{{- define "raftns.resources" -}}
{{- $resources := deepCopy .Values.resources -}}
{{- if not (or (dig "requests" "memory" "" $resources) (dig "limits" "memory" "" $resources)) -}}
  {{- $memory := printf "%dMi" (add 256 (mul 2 (include "raftns.heapMebibytes" .))) -}}
  {{- $_ := merge $resources (dict "requests" (dict "memory" $memory) "limits" (dict "memory" $memory)) -}}
{{- end -}}
{{- toYaml $resources -}}
{{- end -}}

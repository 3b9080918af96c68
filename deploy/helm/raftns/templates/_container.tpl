{{/* The keys of .Values.config as environment variables, in JSON. */}}
{{- define "raftns.configVariables" -}}
{{- $variables := dict -}}
{{- include "raftns.addVariables" (dict "to" $variables "prefix" "RAFTNS" "keys" .Values.config) -}}
{{- toJson $variables -}}
{{- end -}}

{{/* "--set config.raft.tls.mode=enforcing" nests its key. A nested key wins over the same one written with dots. */}}
{{- define "raftns.addVariables" -}}
{{- range $key, $value := .keys -}}
  {{- $name := regexReplaceAll "([a-z0-9])([A-Z])" $key "${1}_${2}" | replace "." "_" | upper | printf "%s_%s" $.prefix -}}
  {{- if kindIs "map" $value -}}
    {{- include "raftns.addVariables" (dict "to" $.to "prefix" $name "keys" $value) -}}
  {{- else if not (or (hasKey $.to $name) (kindIs "invalid" $value)) -}}
    {{- /* toString would write a large number with an exponent. */ -}}
    {{- $isText := or (kindIs "string" $value) (kindIs "slice" $value) -}}
    {{- $_ := set $.to $name (ternary (join "," $value) (toJson $value) $isText) -}}
  {{- end -}}
{{- end -}}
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

{{/* All ports of a pod, as a Service lists them. */}}
{{- define "raftns.podPorts" -}}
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
{{- end -}}

{{/* The number of bytes in a size such as 20Gi. */}}
{{- define "headwater.bytes" -}}
{{- $units := dict "m" 0.001 "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 }}
{{- $_ := merge $units (dict "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624) }}
{{- mulf (regexFind "^[0-9.]+" .) (get $units (regexFind "[A-Za-z]*$" .)) | int64 }}
{{- end }}

{{/*
The size for the volume claim template of a component. Kubernetes refuses to change that template, so a StatefulSet that
exists keeps its size, and the rollout grows each claim. An annotation has the size that was last asked for.
*/}}
{{- define "headwater.claimSize" -}}
{{- $root := first . }}
{{- $component := last . }}
{{- $storage := (get $root.Values $component).storage }}
{{- $name := include "headwater.name" . }}
{{- with lookup "apps/v1" "StatefulSet" $root.Release.Namespace $name }}
  {{- $claim := (first .spec.volumeClaimTemplates).spec }}
  {{- $before := get (.metadata.annotations | default dict) "headwater/storage-size" | default $claim.resources.requests.storage }}
  {{- $growth := sub (include "headwater.bytes" $storage.size) (include "headwater.bytes" $before) }}
  {{- $move := "To move to other volumes, back up this release and restore the backup into a new one" }}
  {{- if ne $storage.className ($claim.storageClassName | default "") }}
    {{- fail (printf "%s.storage.className: must stay %q. %s" $component ($claim.storageClassName | default "") $move) }}
  {{- else if lt $growth 0 }}
    {{- fail (printf "%s.storage.size: volumes cannot shrink, so it must be at least %s. %s" $component $before $move) }}
  {{- else if and (gt $growth 0) (not (include "headwater.hasRollout" $root)) }}
    {{- $steps := printf "raise the size of each claim data-%s-N, run kubectl delete statefulset %s --cascade=orphan" $name $name }}
    {{- fail (printf "%s.storage.size: set rollout.enabled=true; or else %s, and upgrade again" $component $steps) }}
  {{- end }}
  {{- $claim.resources.requests.storage }}
{{- else }}
  {{- $storage.size }}
{{- end }}
{{- end }}

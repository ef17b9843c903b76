{{- with .Values.secret.data }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $.Values.secret.name | quote }}
  labels: {{- include "headwater.labels" (list $ "secret") | nindent 4 }}
data:
  {{- range $key, $value := . }}
  {{ quote $key }}: {{ b64enc $value | quote }}
  {{- end }}
{{- end }}

{{- with .Values.ingress }}
{{- $components := omit (dict .host (include "headwater.front" $) .eventsHost "region") "" }}
{{- if $components }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "headwater.metadata" (list $ "ingress") | nindent 2 }}
  annotations: {{ toJson .annotations }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .tlsSecret }}
  tls:
    - secretName: {{ quote . }}
      hosts: {{ keys $components | sortAlpha | toJson }}
  {{- end }}
  rules:
    {{- range $host, $component := $components }}
    - host: {{ quote $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "headwater.name" (list $ $component) }}
                port: {name: http}
    {{- end }}
{{- end }}
{{- end }}

{{- /* It has no TLS section: the controller must pass TLS through, since clients authenticate with certificates. */ -}}
{{- with (.Values.apiserver.ingress).host }}
{{- $name := include "myriad.fullname" $ }}
{{- $ingress := $.Values.apiserver.ingress }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}-apiserver
  labels: {{- include "myriad.labels" (list $ "apiserver") | nindent 4 }}
  {{- with $ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  rules:
    - host: {{ . | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ $name }}-apiserver, port: {name: https}}}
{{- end }}

{{- $name := include "tidemark.name" . }}
{{- if .Values.metrics.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "tidemark.metadata" (list . "" "metrics") | nindent 2 }}
    {{- with .Values.metrics.serviceMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  # Prometheus also scrapes the Service's pods that aren't ready.
  selector:
    matchLabels: {{- include "tidemark.selector" (list . "service") | nindent 6 }}
  endpoints:
    - port: {{ include "tidemark.scheme" . }}
      scheme: {{ include "tidemark.scheme" . }}
      path: /metrics
      interval: {{ .Values.metrics.serviceMonitor.interval | quote }}
      authorization:
        credentials: {name: {{ $name }}-monitor-key, key: api.key}
      {{- with .Values.https.existingSecret }}
      tlsConfig:
        serverName: {{ $name }}.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}
        ca: {secret: {name: {{ . | quote }}, key: ca.crt}}
      {{- end }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ .Values.metrics.job | quote }}}
        - {action: replace, targetLabel: node, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- if .Values.metrics.prometheusRule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "tidemark.metadata" (list . "" "metrics") | nindent 2 }}
    {{- with .Values.metrics.prometheusRule.labels }}{{ toYaml . | nindent 4 }}{{ end }}
{{- /* The file is a link to the rules of the Compose setup. */}}
{{- $spec := .Files.Get "files/alerts.yaml" | required "files/alerts.yaml is missing" | replace "job=\"tidemark-shipper\"" (printf "job=%q" (print .Values.metrics.job "-shipper")) | replace "job=\"tidemark\"" (printf "job=%q" .Values.metrics.job) | fromYaml }}
{{- if not $spec.groups }}
{{- fail "files/alerts.yaml has no rules; in a checkout without symbolic links, replace it with a copy of docker/prometheus/alerts.yaml" }}
{{- end }}
{{- /* Many rules aggregate all labels away, but an AlertmanagerConfig routes only the alerts of its own namespace. */}}
{{- range $spec.groups }}
{{- range .rules }}
{{- $_ := set . "labels" (merge (dict "namespace" $.Release.Namespace "job" $.Values.metrics.job) .labels) }}
{{- end }}
{{- end }}
spec: {{- toYaml $spec | nindent 2 }}
{{- end }}

{{- if .Values.shipper.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "tidemark.metadata" (list . "-shipper" "shipper") | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "tidemark.selector" (list . "shipper") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "tidemark.selector" (list . "shipper") | nindent 8 }}
    spec:
      {{- include "tidemark.pod" (list . .Values.tools) | nindent 6 }}
      automountServiceAccountToken: false
      containers:
        - name: shipper
          {{- include "tidemark.tool" . | nindent 10 }}
          args: {{ concat (list "ship" "--metrics" "0.0.0.0:9464" "--to" (required "shipper.enabled needs shipper.to" .Values.shipper.to)) .Values.shipper.extraArgs | toJson }}
          ports: [{name: metrics, containerPort: 9464}]
          # Fails if the shipper hangs, but not while it retries a cluster or target that is down.
          livenessProbe:
            httpGet: {path: /health/liveness, port: metrics}
            periodSeconds: 30
            timeoutSeconds: 10
            failureThreshold: 6
          env:
            {{- include "tidemark.clientEnv" (list . (include "tidemark.endpoints" .)) | nindent 12 }}
            {{- with .Values.shipper.env }}{{ toYaml . | nindent 12 }}{{ end }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: client, mountPath: /secrets/client, readOnly: true}
            {{- with .Values.shipper.volumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- include "tidemark.clientVolume" (list . "cluster-auditor") | nindent 8 }}
        {{- with .Values.shipper.volumes }}{{ toYaml . | nindent 8 }}{{ end }}
{{- if .Values.metrics.serviceMonitor.enabled }}
---
apiVersion: v1
kind: Service
metadata: {{- include "tidemark.metadata" (list . "-shipper" "shipper") | nindent 2 }}
spec:
  clusterIP: None
  selector: {{- include "tidemark.selector" (list . "shipper") | nindent 4 }}
  ports: [{name: metrics, port: 9464}]
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "tidemark.metadata" (list . "-shipper" "metrics") | nindent 2 }}
    {{- with .Values.metrics.serviceMonitor.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "tidemark.selector" (list . "shipper") | nindent 6 }}
  endpoints:
    - port: metrics
      interval: {{ .Values.metrics.serviceMonitor.interval | quote }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ print .Values.metrics.job "-shipper" | quote }}}
{{- end }}
{{- end }}

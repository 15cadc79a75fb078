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
          args: {{ concat (list "ship" "--to" (required "shipper.enabled needs shipper.to" .Values.shipper.to)) .Values.shipper.extraArgs | toJson }}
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
{{- end }}

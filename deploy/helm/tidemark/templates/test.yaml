apiVersion: v1
kind: Pod
metadata:
  {{- include "tidemark.metadata" (list . "-test" "test") | nindent 2 }}
    {{- with .Values.tools.jobLabels }}{{ toYaml . | nindent 4 }}{{ end }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
    {{- with .Values.tools.jobAnnotations }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- include "tidemark.pod" (list . .Values.tools) | nindent 2 }}
  automountServiceAccountToken: false
  restartPolicy: Never
  initContainers:
    - name: status
      {{- include "tidemark.tool" . | nindent 6 }}
      args: [cluster, status]
      env: {{- include "tidemark.clientEnv" (list . (include "tidemark.endpoints" .)) | nindent 8 }}
      volumeMounts: [{name: client, mountPath: /secrets/client, readOnly: true}]
  containers:
    - name: generate
      {{- include "tidemark.tool" . | nindent 6 }}
      args: [generate]
      env: {{- include "tidemark.clientEnv" (list . (include "tidemark.serviceUrl" .)) | nindent 8 }}
      volumeMounts: [{name: client, mountPath: /secrets/client, readOnly: true}]
  volumes: {{- include "tidemark.clientVolume" (list . "root") | nindent 4 }}

{{- if .Values.archive.url }}
# The voters' own account, so that issuers don't get its workload identity.
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "tidemark.metadata" (list . "-archive" "voter") | nindent 2 }}
  {{- with .Values.archive.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}

apiVersion: v1
kind: ServiceAccount
metadata: {{- include "tidemark.metadata" (list . "" "node") | nindent 2 }}
automountServiceAccountToken: false
{{- if eq .Values.zones.source "node" }}
{{- $role := printf "%s:%s:zone" (include "tidemark.name" .) .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $role | quote }}
  labels: {{- include "tidemark.instance" . | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $role | quote }}
  labels: {{- include "tidemark.instance" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $role | quote }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "tidemark.name" . }}, namespace: {{ .Release.Namespace | quote }}}
  {{- if .Values.archive.url }}
  - {kind: ServiceAccount, name: {{ include "tidemark.name" . }}-archive, namespace: {{ .Release.Namespace | quote }}}
  {{- end }}
{{- end }}

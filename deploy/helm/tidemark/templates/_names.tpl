{{/* The Java class Release derives the same names from this one. */}}
{{- define "tidemark.name" -}}
{{- $name := .Values.fullnameOverride | default (contains "tidemark" .Release.Name | ternary .Release.Name (printf "%s-tidemark" .Release.Name)) -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" $name) -}}
{{- fail (printf "the name %s must start with a letter and have at most 40 letters, digits and dashes; set fullnameOverride" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "tidemark.domain" -}}
{{ include "tidemark.name" . }}-peers.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "tidemark.scheme" -}}
{{ if .Values.https.existingSecret }}https{{ else }}http{{ end }}
{{- end }}

{{- define "tidemark.serviceUrl" -}}
{{ include "tidemark.scheme" . }}://{{ include "tidemark.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}:{{ .Values.service.port }}
{{- end }}

{{/* The first three voters, whatever their number, so that scaling changes no pod. */}}
{{- define "tidemark.endpoints" -}}
{{- range until 3 }}{{ if . }},{{ end }}{{ include "tidemark.scheme" $ }}://{{ include "tidemark.name" $ }}-{{ . }}.{{ include "tidemark.domain" $ }}:8080{{ end -}}
{{- end }}

{{- define "tidemark.rootKeySecret" -}}
{{ .Values.rootKey.existingSecret | default (printf "%s-root-key" (include "tidemark.name" .)) }}
{{- end }}

{{- define "tidemark.masterKeySecret" -}}
{{ .Values.encryption.existingSecret | default (printf "%s-master-key" (include "tidemark.name" .)) }}
{{- end }}

{{- define "tidemark.backupClaim" -}}
{{ .Values.backup.existingClaim | default (printf "%s-backups" (include "tidemark.name" .)) }}
{{- end }}

{{/* Not empty if the chart creates and renews the certificates of peer TLS. */}}
{{- define "tidemark.ownsCertificates" -}}
{{ if not (or .Values.peerTls.existingSecret .Values.peerTls.certManager.enabled) }}true{{ end }}
{{- end }}

{{/* The roles, as a JSON list, for which the reconciler keeps a key in the Secret NAME-ROLE-key. */}}
{{- define "tidemark.keyRoles" -}}
{{- list (ternary "monitor" "" .Values.metrics.serviceMonitor.enabled) (ternary "backup" "" .Values.backup.enabled) (ternary "cluster-auditor" "" .Values.shipper.enabled) | compact | toJson -}}
{{- end }}

{{- define "tidemark.instance" -}}
app.kubernetes.io/name: tidemark
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Takes (list $ COMPONENT). These labels are in immutable fields, so they must never change. */}}
{{- define "tidemark.selector" -}}
{{ include "tidemark.instance" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{/* Takes (list $ SUFFIX COMPONENT). It ends with the labels, so that more can follow. */}}
{{- define "tidemark.metadata" -}}
{{- $ := first . -}}
name: {{ include "tidemark.name" $ }}{{ index . 1 }}
namespace: {{ $.Release.Namespace | quote }}
labels:
  {{- include "tidemark.selector" (list $ (last .)) | nindent 2 }}
  app.kubernetes.io/managed-by: {{ $.Release.Service }}
  helm.sh/chart: {{ $.Chart.Name }}-{{ $.Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Takes the weight. */}}
{{- define "tidemark.hook" -}}
annotations:
  helm.sh/hook: pre-install,pre-upgrade,pre-rollback
  helm.sh/hook-weight: {{ . | quote }}
  helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}

{{/* The spec of a claim. Takes a "storage" value. */}}
{{- define "tidemark.claimSpec" -}}
accessModes: [ReadWriteOnce]
resources: {requests: {storage: {{ .size | quote }}}}
{{- with .className }}
storageClassName: {{ . | quote }}
{{- end }}
{{- end }}

{{- define "tidemark.prepareRules" }}
{{- $name := include "tidemark.name" . }}
# Kubernetes can't restrict "create" to names.
- {apiGroups: [""], resources: [secrets, configmaps{{ if or .Values.backup.enabled .Values.restore.enabled }}, persistentvolumeclaims{{ end }}], verbs: [create]}
- {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-cluster], verbs: [get, update]}
- {apiGroups: [""], resources: [secrets], resourceNames: [{{ $name }}-root-key, {{ $name }}-master-key, {{ $name }}-authority], verbs: [get]}
- {apiGroups: [""], resources: [secrets], resourceNames: [{{ $name }}-identity, {{ $name }}-voter-tls, {{ $name }}-issuer-tls], verbs: [get, update]}
- {apiGroups: [""], resources: [persistentvolumeclaims], resourceNames: [data-{{ $name }}-0], verbs: [get]}
# For what removed members left behind.
- {apiGroups: [""], resources: [persistentvolumeclaims], resourceNames: [{{ range untilStep 1 5 1 }}data-{{ $name }}-{{ . }}, {{ end }}], verbs: [get, delete]}
- {apiGroups: [""], resources: [pods], resourceNames: [{{ range untilStep 1 5 1 }}{{ $name }}-{{ . }}, {{ end }}], verbs: [delete]}
{{- end }}

{{- /* Takes (list $ NAME COMPONENT STORAGE). If Helm owned the claim, --wait would wait until a pod uses it. */}}
{{- define "tidemark.claimArgument" }}
{{- $labels := include "tidemark.selector" (list (first .) (index . 2)) | fromYaml }}
{{- $spec := include "tidemark.claimSpec" (last .) | fromYaml }}
{{- $kept := dict "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" "argocd.argoproj.io/compare-options" "IgnoreExtraneous" }}
{{- dict "apiVersion" "v1" "kind" "PersistentVolumeClaim" "metadata" (dict "name" (index . 1) "labels" $labels "annotations" $kept) "spec" $spec | toJson | printf "--claim=%s" | quote }}
{{- end }}

{{- $name := include "tidemark.name" . }}
{{ include "tidemark.account" (dict "root" . "name" "prepare" "hook" true "rules" (include "tidemark.prepareRules" .)) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "tidemark.metadata" (list . "-prepare" "prepare") | nindent 2 }}
  {{- include "tidemark.hook" 0 | nindent 2 }}
spec:
  backoffLimit: 2
  activeDeadlineSeconds: {{ add .Values.tools.timeoutSeconds 50 }}
  # Exit code 6 is a refusal, which a retry would only repeat.
  podFailurePolicy:
    rules: [{action: FailJob, onExitCodes: {operator: In, values: [6]}}]
  template:
    metadata: {{- include "tidemark.jobPodMetadata" (list . "prepare") | nindent 6 }}
    spec:
      {{- include "tidemark.pod" (list . .Values.tools) | nindent 6 }}
      serviceAccountName: {{ $name }}-prepare
      restartPolicy: Never
      containers:
        - name: prepare
          {{- include "tidemark.tool" . | nindent 10 }}
          args:
            - kubernetes
            - prepare
            - --name={{ $name }}
            - --domain={{ include "tidemark.domain" . }}
            - --voters={{ .Values.voters.replicas }}
            - --timeout={{ int .Values.tools.timeoutSeconds }}
            {{- if not .Values.rootKey.existingSecret }}
            - {{ and .Values.restore.enabled .Values.restore.neverForced | ternary "--old-root-key" "--root-key" }}
            {{- end }}
            {{- if and .Values.encryption.enabled (not .Values.encryption.existingSecret) }}
            - --master-key
            {{- end }}
            {{- if include "tidemark.ownsCertificates" . }}
            - --certificates
            {{- end }}
            {{- range include "tidemark.keyRoles" . | fromJsonArray }}
            - --api-key={{ . }}
            {{- end }}
            {{- if and .Values.backup.enabled (not .Values.backup.existingClaim) }}
            - {{ include "tidemark.claimArgument" (list . (include "tidemark.backupClaim" .) "backup" .Values.backup.storage) }}
            {{- end }}
            {{- if .Values.restore.enabled }}
            - {{ printf "--restore=%s" (.Values.restore.file | default .Values.archive.url) | quote }}
            - {{ include "tidemark.claimArgument" (list . (printf "data-%s-0" $name) "voter" .Values.voters.storage) }}
            {{- end }}

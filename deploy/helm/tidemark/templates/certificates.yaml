{{- define "tidemark.renewRules" }}
{{- $name := include "tidemark.name" . }}
- {apiGroups: [""], resources: [secrets], resourceNames: [{{ $name }}-authority], verbs: [get]}
- {apiGroups: [""], resources: [secrets], resourceNames: [{{ $name }}-voter-tls, {{ $name }}-issuer-tls], verbs: [get, update]}
{{- end }}

{{- $name := include "tidemark.name" . }}
{{- if include "tidemark.ownsCertificates" . }}
{{ include "tidemark.account" (dict "root" . "name" "renew" "rules" (include "tidemark.renewRules" .)) }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "tidemark.metadata" (list . "-renew" "renew") | nindent 2 }}
spec:
  schedule: {{ .Values.peerTls.renewalSchedule | quote }}
  concurrencyPolicy: Replace
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      template:
        metadata: {{- include "tidemark.jobPodMetadata" (list . "renew") | nindent 10 }}
        spec:
          {{- include "tidemark.pod" (list . .Values.tools) | nindent 10 }}
          serviceAccountName: {{ $name }}-renew
          restartPolicy: Never
          containers:
            - name: renew
              {{- include "tidemark.tool" . | nindent 14 }}
              args: [kubernetes, renew, --name={{ $name }}]
{{- else if .Values.peerTls.certManager.enabled }}
{{- if .Values.peerTls.existingSecret }}{{ fail "set peerTls.existingSecret or peerTls.certManager.enabled, not both" }}{{ end }}
{{- if not .Values.peerTls.certManager.issuerRef.name }}{{ fail "peerTls.certManager.enabled needs peerTls.certManager.issuerRef.name" }}{{ end }}
{{- range list "0" "1" "2" "3" "4" "issuer" }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "tidemark.metadata" (list $ (printf "-%s" .) "node") | nindent 2 }}
spec:
  secretName: {{ $name }}-{{ . }}-tls
  commonName: {{ $name }}-{{ . }}
  uris: [{{ eq . "issuer" | ternary "tidemark:issuer" (printf "tidemark:node:%s-%s" $name .) | quote }}]
  usages: [digital signature, server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8}
  # Renewed well before the last 30 days, in which nodes warn.
  duration: 8760h
  renewBefore: 2880h
  issuerRef: {{ toJson $.Values.peerTls.certManager.issuerRef }}
{{- end }}
{{- end }}

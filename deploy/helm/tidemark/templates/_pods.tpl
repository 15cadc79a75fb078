{{/* What every pod has. Takes (list $ VALUES), where VALUES is voters, issuers or tools. */}}
{{- define "tidemark.pod" -}}
{{- $ := first . -}}
enableServiceLinks: false
{{- $context := $.Values.podSecurityContext }}
{{- if $.Values.openShift }}{{ $context = omit $context "runAsUser" "runAsGroup" "fsGroup" }}{{ end }}
securityContext: {{ toJson $context }}
{{- with $.Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- range $key, $value := pick (last .) "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* For the pod of a Job. Takes (list $ COMPONENT). */}}
{{- define "tidemark.jobPodMetadata" -}}
{{- $tools := (first .).Values.tools -}}
labels:
  {{- include "tidemark.selector" . | nindent 2 }}
  {{- with $tools.jobLabels }}{{ toYaml . | nindent 2 }}{{ end }}
{{- with $tools.jobAnnotations }}
annotations: {{ toJson . }}
{{- end }}
{{- end }}

{{/* What every container has. Takes (list $ VALUES). */}}
{{- define "tidemark.container" -}}
{{- $ := first . -}}
{{- /* Helm reads a number in a values file as a float, and would print it with an exponent. */ -}}
{{- $tag := $.Values.image.tag | default $.Chart.AppVersion -}}
image: "{{ $.Values.image.repository }}:{{ kindIs "string" $tag | ternary $tag (int64 $tag) }}"
imagePullPolicy: {{ $.Values.image.pullPolicy }}
resources: {{ toJson (last .).resources }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{/* A container that runs a command with the JVM options of a client, not those of the entry point. */}}
{{- define "tidemark.tool" -}}
{{ include "tidemark.container" (list . .Values.tools) }}
command: [/opt/tidemark/tidemark]
{{- end }}

{{/* The variables of a client of the cluster. Takes (list $ ENDPOINTS). */}}
{{- define "tidemark.clientEnv" -}}
- {name: TIDEMARK_ENDPOINTS, value: {{ last . | quote }}}
- {name: TIDEMARK_API_KEY_FILE, value: /secrets/client/api.key}
{{- if (first .).Values.https.existingSecret }}
- {name: TIDEMARK_CA_CERTIFICATE, value: /secrets/client/ca.crt}
{{- end }}
{{- end }}

{{/* The volume for /secrets/client. Takes (list $ ROLE). A pod waits until its key exists. */}}
{{- define "tidemark.clientVolume" -}}
{{- $ := first . -}}
- name: client
  projected:
    defaultMode: 0440
    sources:
      {{- if eq (last .) "root" }}
      - secret: {name: {{ include "tidemark.rootKeySecret" $ | quote }}, items: [{key: root.key, path: api.key}]}
      {{- else }}
      - secret: {name: {{ include "tidemark.name" $ }}-{{ last . }}-key, items: [{key: api.key, path: api.key}]}
      {{- end }}
      {{- with $.Values.https.existingSecret }}
      - secret: {name: {{ . | quote }}, items: [{key: ca.crt, path: ca.crt}]}
      {{- end }}
{{- end }}

{{/* A ServiceAccount with a Role. Takes (dict "root" $ "name" COMPONENT "rules" YAML "hook" BOOLEAN). A hook may add "annotations". */}}
{{- define "tidemark.account" -}}
{{- $metadata := include "tidemark.metadata" (list .root (printf "-%s" .name) .name) -}}
{{- if .hook }}{{ $metadata = printf "%s\n%s" $metadata (include "tidemark.hook" -10) }}{{ end -}}
{{- $name := printf "%s-%s" (include "tidemark.name" .root) .name -}}
apiVersion: v1
kind: ServiceAccount
metadata: {{- $metadata | nindent 2 }}
  {{- with .annotations }}{{ toYaml . | nindent 4 }}{{ end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- $metadata | nindent 2 }}
rules: {{- .rules | trim | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: {{ $name }}, namespace: {{ .root.Release.Namespace | quote }}}]
{{- end }}

{{/* The spec of the NetworkPolicy for networkPolicy.egress. Takes (list $ COMPONENT). */}}
{{- define "tidemark.egress" -}}
podSelector: {matchLabels: {{ include "tidemark.selector" . | fromYaml | toJson }}}
policyTypes: [Egress]
egress:
  - to: [{podSelector: {matchLabels: {{ include "tidemark.instance" (first .) | fromYaml | toJson }}}}]
  - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
  {{- toYaml (first .).Values.networkPolicy.egress | nindent 2 }}
{{- end }}

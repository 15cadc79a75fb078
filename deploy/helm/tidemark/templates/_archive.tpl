{{/* How voters and the restore Job reach the archive. No other pod does. */}}

{{- define "tidemark.archiveEnv" -}}
{{- $archive := .Values.archive }}
{{- range $name, $value := dict "ARCHIVE" $archive.url "ARCHIVE_ENDPOINT" $archive.endpoint "ARCHIVE_REGION" $archive.region }}
{{- if and $archive.url $value }}
- {name: TIDEMARK_{{ $name }}, value: {{ $value | quote }}}
{{- end }}
{{- end }}
{{- end }}

{{- define "tidemark.archiveCredentials" -}}
{{- with and .Values.archive.url .Values.archive.existingSecret }}
envFrom: [{secretRef: {name: {{ . | quote }}}}]
{{- end }}
{{- end }}

{{- define "tidemark.archiveMount" -}}
{{- if hasPrefix "file:" .Values.archive.url }}
- {name: archive, mountPath: /archive}
{{- end }}
{{- end }}

{{- define "tidemark.archiveVolume" -}}
{{- if hasPrefix "file:" .Values.archive.url }}
{{- if not .Values.archive.volume }}{{ fail "an archive in a directory needs archive.volume, which all voters share" }}{{ end }}
- {{ merge (dict "name" "archive") .Values.archive.volume | toJson }}
{{- end }}
{{- end }}

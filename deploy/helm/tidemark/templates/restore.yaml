{{- if .Values.restore.enabled }}
{{- $name := include "tidemark.name" . }}
{{- $restore := .Values.restore }}
{{- /* The Job trusts the same private CA for the store as the voters. */}}
{{- $caSecret := and $restore.fromArchive .Values.https.existingSecret }}
{{- $volume := dict "persistentVolumeClaim" (dict "claimName" (include "tidemark.backupClaim" .)) }}
{{- if $restore.fromArchive }}
{{- if $restore.file }}{{ fail "give either restore.fromArchive or restore.file" }}{{ end }}
{{- $volume = dict "emptyDir" dict }}
{{- else if or $restore.neverForced $restore.fenceLive }}{{ fail "restore.neverForced and restore.fenceLive need restore.fromArchive" }}
{{- end }}
{{- if $restore.neverForced }}
{{- if not (and (kindIs "invalid" $restore.raiseBy) (kindIs "invalid" $restore.reservedAtMost)) }}{{ fail "an exact restore takes no bound: give either restore.neverForced or a bound" }}{{ end }}
{{- else }}
{{- if not $restore.oldClusterStopped }}{{ fail "two clusters from one backup issue the same IDs: stop the old one for good, then set restore.oldClusterStopped" }}{{ end }}
{{- if eq (kindIs "invalid" $restore.raiseBy) (kindIs "invalid" $restore.reservedAtMost) }}{{ fail "give either restore.raiseBy or restore.reservedAtMost; see docs/operations/restore.md" }}{{ end }}
{{- end }}
{{- $rules := printf "- {apiGroups: [\"\"], resources: [configmaps], resourceNames: [%s-cluster], verbs: [get, update]}" $name }}
{{ include "tidemark.account" (dict "root" . "name" "restore" "hook" true "rules" $rules "annotations" .Values.archive.serviceAccountAnnotations) }}
{{- if and .Values.networkPolicy.enabled .Values.networkPolicy.egress }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "tidemark.metadata" (list . "-restore" "restore") | nindent 2 }}
  {{- include "tidemark.hook" -10 | nindent 2 }}
spec: {{- include "tidemark.egress" (list . "restore") | nindent 2 }}
{{- end }}
---
# Restores the first voter's claim. The other voters then join it.
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "tidemark.metadata" (list . "-restore" "restore") | nindent 2 }}
  {{- /* Not only on install: Helm retries a failed install as an upgrade. */}}
  {{- include "tidemark.hook" 10 | nindent 2 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ int $restore.timeoutSeconds }}
  template:
    metadata: {{- include "tidemark.jobPodMetadata" (list . "restore") | nindent 6 }}
    spec:
      {{- include "tidemark.pod" (list . .Values.voters) | nindent 6 }}
      serviceAccountName: {{ $name }}-restore
      restartPolicy: Never
      # Once the cluster exists, this Job does nothing, but it can mount the claim only beside its voter.
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: {{ $name }}-0}}
      containers:
        - name: restore
          {{- include "tidemark.container" (list . .Values.voters) | nindent 10 }}
          args:
            - kubernetes
            - restore
            - --name={{ $name }}
            - --data-dir=/var/lib/tidemark/node
            - --root-key-file=/secrets/client/api.key
            - --not-after={{ required "restore.enabled needs restore.notAfter, a time within the next 24 hours" $restore.notAfter }}
            {{- if $restore.fromArchive }}
            - {{ required "restore.fromArchive needs archive.url" .Values.archive.url | printf "--from-archive=%s" | quote }}
            - --work-dir=/backups
            {{- if $restore.neverForced }}
            - --never-forced
            {{- end }}
            {{- if $restore.fenceLive }}
            - --fence-live
            {{- end }}
            - --
            {{- else }}
            - --
            - {{ required "restore.enabled needs restore.file or restore.fromArchive" $restore.file | printf "/backups/%s" | quote }}
            {{- end }}
            {{- if not $restore.neverForced }}
            - --old-cluster-stopped
            {{- end }}
            {{- range $option, $bound := dict "raise-by" $restore.raiseBy "reserved-at-most" $restore.reservedAtMost }}
            {{- if not (kindIs "invalid" $bound) }}
            - --{{ $option }}={{ kindIs "string" $bound | ternary $bound (int64 $bound) }}
            {{- end }}
            {{- end }}
            {{- if .Values.encryption.enabled }}
            - --encryption-key-file=/secrets/master/master.key
            {{- end }}
            {{- range $restore.extraArgs }}
            - {{ . | quote }}
            {{- end }}
          {{- if $restore.fromArchive }}
          env: {{- include "tidemark.archiveEnv" . | indent 12 }}
            {{- if $caSecret }}
            - {name: TIDEMARK_OUTBOUND_CA_FILE, value: /secrets/https/ca.crt}
            {{- end }}
          {{- include "tidemark.archiveCredentials" . | indent 10 }}
          {{- end }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/tidemark}
            - {name: backups, mountPath: /backups, readOnly: {{ not $restore.fromArchive }}}
            {{- include "tidemark.archiveMount" . | indent 12 }}
            {{- if $caSecret }}
            - {name: https, mountPath: /secrets/https, readOnly: true}
            {{- end }}
            - {name: client, mountPath: /secrets/client, readOnly: true}
            {{- if .Values.encryption.enabled }}
            - {name: master, mountPath: /secrets/master, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: data, persistentVolumeClaim: {claimName: data-{{ $name }}-0}}
        - {{ $restore.volume | default $volume | merge (dict "name" "backups") | toJson }}
        {{- include "tidemark.archiveVolume" . | indent 8 }}
        {{- if $caSecret }}
        - {name: https, secret: {secretName: {{ $caSecret | quote }}, items: [{key: ca.crt, path: ca.crt}]}}
        {{- end }}
        - {name: client, secret: {secretName: {{ include "tidemark.rootKeySecret" . | quote }}, defaultMode: 0440, items: [{key: root.key, path: api.key}]}}
        {{- if .Values.encryption.enabled }}
        - {name: master, secret: {secretName: {{ include "tidemark.masterKeySecret" . | quote }}, defaultMode: 0440}}
        {{- end }}
{{- end }}

{{- if .Values.restore.enabled }}
{{- $name := include "tidemark.name" . }}
{{- $restore := .Values.restore }}
{{- if not $restore.oldClusterStopped }}{{ fail "two clusters from one backup issue the same IDs: stop the old one for good, then set restore.oldClusterStopped" }}{{ end }}
{{- if eq (kindIs "invalid" $restore.raiseBy) (kindIs "invalid" $restore.reservedAtMost) }}{{ fail "give either restore.raiseBy or restore.reservedAtMost; see docs/operations/restore.md" }}{{ end }}
{{- $rules := printf "- {apiGroups: [\"\"], resources: [configmaps], resourceNames: [%s-cluster], verbs: [get, update]}" $name }}
{{ include "tidemark.account" (dict "root" . "name" "restore" "hook" true "rules" $rules) }}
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
            - --
            - {{ required "restore.enabled needs restore.file" $restore.file | printf "/backups/%s" | quote }}
            - --old-cluster-stopped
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
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: data, mountPath: /var/lib/tidemark}
            - {name: backups, mountPath: /backups, readOnly: true}
            - {name: client, mountPath: /secrets/client, readOnly: true}
            {{- if .Values.encryption.enabled }}
            - {name: master, mountPath: /secrets/master, readOnly: true}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: data, persistentVolumeClaim: {claimName: data-{{ $name }}-0}}
        - {{ $restore.volume | default (dict "persistentVolumeClaim" (dict "claimName" (include "tidemark.backupClaim" .))) | merge (dict "name" "backups") | toJson }}
        - {name: client, secret: {secretName: {{ include "tidemark.rootKeySecret" . | quote }}, defaultMode: 0440, items: [{key: root.key, path: api.key}]}}
        {{- if .Values.encryption.enabled }}
        - {name: master, secret: {secretName: {{ include "tidemark.masterKeySecret" . | quote }}, defaultMode: 0440}}
        {{- end }}
{{- end }}

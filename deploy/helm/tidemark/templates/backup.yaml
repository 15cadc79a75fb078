{{- if .Values.backup.enabled }}
# Not the voters' own schedule: that needs a second volume for each, which can't be added to a StatefulSet later.
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "tidemark.metadata" (list . "-backup" "backup") | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      # Otherwise a pod that never starts would block all later backups, without failing.
      activeDeadlineSeconds: {{ int .Values.backup.timeoutSeconds }}
      template:
        metadata: {{- include "tidemark.jobPodMetadata" (list . "backup") | nindent 10 }}
        spec:
          {{- include "tidemark.pod" (list . .Values.tools) | nindent 10 }}
          automountServiceAccountToken: false
          restartPolicy: Never
          containers:
            - name: backup
              {{- include "tidemark.tool" . | nindent 14 }}
              args: [kubernetes, backup, /backups, --retain={{ int .Values.backup.retain }}]
              env: {{- include "tidemark.clientEnv" (list . (include "tidemark.endpoints" .)) | nindent 16 }}
              volumeMounts:
                - {name: tmp, mountPath: /tmp}
                - {name: backups, mountPath: /backups}
                - {name: client, mountPath: /secrets/client, readOnly: true}
          volumes:
            - {name: tmp, emptyDir: {}}
            - {name: backups, persistentVolumeClaim: {claimName: {{ include "tidemark.backupClaim" . | quote }}}}
            {{- include "tidemark.clientVolume" (list . "backup") | nindent 12 }}
{{- end }}

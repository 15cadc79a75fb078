{{- $name := include "tidemark.name" . -}}
# Nothing in the pod template depends on the number of voters, so scaling restarts no pod.
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "tidemark.metadata" (list . "" "voter") | nindent 2 }}
spec:
  serviceName: {{ $name }}-peers
  replicas: {{ .Values.voters.replicas }}
  # No voter is ready before a majority is up.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.voters.minReadySeconds }}
  selector:
    matchLabels: {{- include "tidemark.selector" (list . "voter") | nindent 6 }}
  template:
    metadata: {{- include "tidemark.nodeMetadata" (list . "voter") | nindent 6 }}
    spec:
      {{- include "tidemark.pod" (list . .Values.voters) | nindent 6 }}
      {{- include "tidemark.spread" (list . "voter" (ternary "DoNotSchedule" "ScheduleAnyway" .Values.zones.required)) | nindent 6 }}
      serviceAccountName: {{ $name }}{{ if .Values.archive.url }}-archive{{ end }}
      {{- include "tidemark.nodePod" . | nindent 6 }}
      containers:
        - name: tidemark
          {{- include "tidemark.container" (list . .Values.voters) | nindent 10 }}
          args: [server]
          ports:
            {{- include "tidemark.nodePorts" . | nindent 12 }}
            - {name: raft, containerPort: 7400}
          env:
            {{- include "tidemark.nodeEnv" . | nindent 12 }}
            - {name: TIDEMARK_ADVERTISE, value: "$(TIDEMARK_NAME).{{ include "tidemark.domain" . }}:7400"}
            # The key is missing during a restore, so that no voter starts.
            - {name: TIDEMARK_PEERS, valueFrom: {configMapKeyRef: {name: {{ $name }}-cluster, key: peers}}}
            - {name: TIDEMARK_JOIN, value: auto}
            - {name: TIDEMARK_CLUSTER_ID_FILE, value: /run/cluster/cluster-id}
            - {name: TIDEMARK_UPGRADE, value: {{ .Values.upgrade }}}
            - {name: TIDEMARK_PEER_TLS_CERTIFICATE, value: "/secrets/peer/$(TIDEMARK_NAME).crt"}
            - {name: TIDEMARK_PEER_TLS_KEY, value: "/secrets/peer/$(TIDEMARK_NAME).key"}
            - {name: TIDEMARK_ROOT_KEY_FILE, value: /secrets/client/api.key}
            {{- if .Values.encryption.enabled }}
            - {name: TIDEMARK_ENCRYPTION_KEY_FILE, value: /secrets/master/master.key}
            {{- end }}
            {{- with .Values.preferredLeaderZone }}
            - {name: TIDEMARK_PREFERRED_LEADER_ZONE, value: {{ . | quote }}}
            {{- end }}
            {{- include "tidemark.archiveEnv" . | indent 12 }}
            # For commands that are run with "kubectl exec".
            {{- include "tidemark.clientEnv" (list . (include "tidemark.endpoints" .)) | nindent 12 }}
            {{- with .Values.voters.env }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- include "tidemark.archiveCredentials" . | indent 10 }}
          {{- include "tidemark.nodeProbes" . | nindent 10 }}
          volumeMounts:
            {{- include "tidemark.nodeMounts" . | nindent 12 }}
            {{- include "tidemark.archiveMount" . | indent 12 }}
            - {name: data, mountPath: /var/lib/tidemark}
            - {name: cluster, mountPath: /run/cluster, readOnly: true}
            - {name: client, mountPath: /secrets/client, readOnly: true}
            {{- if .Values.encryption.enabled }}
            - {name: master, mountPath: /secrets/master, readOnly: true}
            {{- end }}
      volumes:
        {{- include "tidemark.nodeVolumes" . | nindent 8 }}
        {{- include "tidemark.clientVolume" (list . "root") | nindent 8 }}
        {{- include "tidemark.archiveVolume" . | indent 8 }}
        - {name: cluster, configMap: {name: {{ $name }}-cluster}}
        {{- if .Values.encryption.enabled }}
        - {name: master, secret: {secretName: {{ include "tidemark.masterKeySecret" . | quote }}, defaultMode: 0440}}
        {{- end }}
        - name: peer
          {{- if .Values.peerTls.certManager.enabled }}
          projected:
            defaultMode: 0440
            sources:
              - {{ include "tidemark.trustedAuthorities" (list . (printf "%s-0-tls" $name)) }}
              {{- range until 5 }}
              - secret: {name: {{ $name }}-{{ . }}-tls, items: [{key: tls.crt, path: {{ $name }}-{{ . }}.crt}, {key: tls.key, path: {{ $name }}-{{ . }}.key}]}
              {{- end }}
          {{- else }}
          secret: {secretName: {{ .Values.peerTls.existingSecret | default (printf "%s-voter-tls" $name) | quote }}, defaultMode: 0440}
          {{- end }}
  # Claims are retained. With "whenScaled: Delete", scaling to 0 would delete all data.
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        {{- if .Values.voters.storage.excludeFromVelero }}
        labels: {velero.io/exclude-from-backup: "true"}
        {{- end }}
      spec: {{- include "tidemark.claimSpec" .Values.voters.storage | nindent 8 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "tidemark.metadata" (list . "" "voter") | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "tidemark.selector" (list . "voter") | nindent 6 }}

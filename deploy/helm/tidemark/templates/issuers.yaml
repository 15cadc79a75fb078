{{- if .Values.issuers.enabled }}
{{- $name := include "tidemark.name" . }}
{{- $scaling := .Values.issuers.autoscaling }}
{{- $peers := list }}
{{- range until (min 3 .Values.voters.replicas | int) }}
{{- $peers = append $peers (printf "%s-%d=%s-%d.%s:7400" $name . $name . (include "tidemark.domain" $)) }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "tidemark.metadata" (list . "-issuer" "issuer") | nindent 2 }}
spec:
  {{- if not $scaling.enabled }}
  replicas: {{ .Values.issuers.replicas }}
  {{- end }}
  minReadySeconds: 3
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 25%}
  selector:
    matchLabels: {{- include "tidemark.selector" (list . "issuer") | nindent 6 }}
  template:
    metadata: {{- include "tidemark.nodeMetadata" (list . "issuer") | nindent 6 }}
    spec:
      {{- include "tidemark.pod" (list . .Values.issuers) | nindent 6 }}
      {{- include "tidemark.spread" (list . "issuer" "ScheduleAnyway") | nindent 6 }}
      serviceAccountName: {{ $name }}
      {{- include "tidemark.nodePod" . | nindent 6 }}
      containers:
        - name: tidemark
          {{- include "tidemark.container" (list . .Values.issuers) | nindent 10 }}
          args: [issuer, --advertise, $(POD_IP)]
          ports: {{- include "tidemark.nodePorts" . | nindent 12 }}
          env:
            {{- include "tidemark.nodeEnv" . | nindent 12 }}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: TIDEMARK_PEERS, value: {{ join "," $peers | quote }}}
            - {name: TIDEMARK_PEER_TLS_CERTIFICATE, value: /secrets/peer/issuer.crt}
            - {name: TIDEMARK_PEER_TLS_KEY, value: /secrets/peer/issuer.key}
            {{- with .Values.issuers.env }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- include "tidemark.nodeProbes" . | nindent 10 }}
          volumeMounts: {{- include "tidemark.nodeMounts" . | nindent 12 }}
      volumes:
        {{- include "tidemark.nodeVolumes" . | nindent 8 }}
        - name: peer
          {{- if .Values.peerTls.certManager.enabled }}
          projected:
            defaultMode: 0440
            sources:
              - {{ include "tidemark.trustedAuthorities" (list . (printf "%s-issuer-tls" $name)) }}
              - secret: {name: {{ $name }}-issuer-tls, items: [{key: tls.crt, path: issuer.crt}, {key: tls.key, path: issuer.key}]}
          {{- else }}
          secret:
            defaultMode: 0440
            {{- if .Values.peerTls.existingSecret }}
            secretName: {{ required "with peerTls.existingSecret, issuers need peerTls.existingIssuerSecret" .Values.peerTls.existingIssuerSecret | quote }}
            {{- else }}
            secretName: {{ $name }}-issuer-tls
            {{- end }}
          {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "tidemark.metadata" (list . "-issuer" "issuer") | nindent 2 }}
spec:
  maxUnavailable: 25%
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "tidemark.selector" (list . "issuer") | nindent 6 }}
{{- if $scaling.enabled }}
{{- if gt (int $scaling.minReplicas) (int $scaling.maxReplicas) }}{{ fail "issuers.autoscaling.minReplicas is above maxReplicas" }}{{ end }}
{{- if not (or $scaling.cpuPercent $scaling.memoryPercent $scaling.requestsPerSecond) }}{{ fail "issuers.autoscaling needs cpuPercent, memoryPercent or requestsPerSecond" }}{{ end }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {{- include "tidemark.metadata" (list . "-issuer" "issuer") | nindent 2 }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ $name }}-issuer}
  minReplicas: {{ $scaling.minReplicas }}
  maxReplicas: {{ $scaling.maxReplicas }}
  metrics:
    {{- range $resource, $percent := dict "cpu" $scaling.cpuPercent "memory" $scaling.memoryPercent }}
    {{- if $percent }}
    - type: Resource
      resource: {name: {{ $resource }}, target: {type: Utilization, averageUtilization: {{ $percent }}}}
    {{- end }}
    {{- end }}
    {{- with $scaling.requestsPerSecond }}
    - type: Pods
      pods: {metric: {name: {{ $scaling.requestsMetric | quote }}}, target: {type: AverageValue, averageValue: {{ int64 . | quote }}}}
    {{- end }}
{{- end }}
{{- end }}

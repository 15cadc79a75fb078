{{- define "tidemark.reconcilerRules" }}
{{- $name := include "tidemark.name" . }}
- {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-cluster], verbs: [get, update]}
- {apiGroups: [""], resources: [secrets], resourceNames: [{{ $name }}-identity], verbs: [get, update]}
# To take a voter out of the client Service, by its label, before it is removed.
- {apiGroups: [""], resources: [pods], resourceNames: [{{ range untilStep 1 5 1 }}{{ $name }}-{{ . }}, {{ end }}], verbs: [get, update]}
{{- range include "tidemark.keyRoles" . | fromJsonArray }}
- {apiGroups: [""], resources: [secrets], resourceNames: [{{ $name }}-{{ . }}-key], verbs: [get, update]}
{{- end }}
{{- end }}

{{- $name := include "tidemark.name" . }}
{{ include "tidemark.account" (dict "root" . "name" "reconciler" "rules" (include "tidemark.reconcilerRules" .)) }}
---
# Not a hook: new voters are ready only once they are members, and --wait runs hooks only once pods are ready.
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "tidemark.metadata" (list . "-reconciler" "reconciler") | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "tidemark.selector" (list . "reconciler") | nindent 6 }}
  template:
    metadata:
      labels: {{- include "tidemark.selector" (list . "reconciler") | nindent 8 }}
    spec:
      {{- include "tidemark.pod" (list . .Values.tools) | nindent 6 }}
      serviceAccountName: {{ $name }}-reconciler
      terminationGracePeriodSeconds: 5
      containers:
        - name: reconciler
          {{- include "tidemark.tool" . | nindent 10 }}
          args:
            - kubernetes
            - operate
            - --name={{ $name }}
            - --domain={{ include "tidemark.domain" . }}
            - --ready-port=8081
            - --routing-delay={{ .Values.preStopSeconds }}
            {{- range include "tidemark.keyRoles" . | fromJsonArray }}
            - --api-key={{ . }}
            {{- end }}
          # Until the cluster id is recorded, voters that all lost their volumes would form a second cluster.
          readinessProbe: {tcpSocket: {port: 8081}, periodSeconds: 2}
          env: {{- include "tidemark.clientEnv" (list . (include "tidemark.endpoints" .)) | nindent 12 }}
          volumeMounts:
            - {name: client, mountPath: /secrets/client, readOnly: true}
      volumes: {{- include "tidemark.clientVolume" (list . "root") | nindent 8 }}

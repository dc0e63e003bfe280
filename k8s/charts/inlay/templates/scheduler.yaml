{{- if .Values.global.scheduler.enabled }}
{{- if .Release.IsUpgrade }}{{ include "inlay.checkSchedulerStore" . }}{{ end }}
{{- $scheduler := .Values.dapr_scheduler }}
{{- $values := merge (dict "runAsNonRoot" $scheduler.securityContext.runAsNonRoot) $scheduler }}
{{- $container := include "inlay.container" (dict "root" . "name" "dapr-scheduler-server" "image" $scheduler.image.name "command" "/scheduler" "roles" (list "scheduler") "values" $values "args" (include "inlay.schedulerArgs" .) "env" (include "inlay.schedulerEnv" .) "ports" "- name: grpc\n  containerPort: 50006" "healthz" 8080 "mounts" (include "inlay.schedulerMounts" .)) }}
{{ include "inlay.statefulSet" (dict "root" . "name" "dapr-scheduler-server" "component" "scheduler" "role" "scheduler" "roles" (list "scheduler") "account" "dapr-scheduler" "replicas" (include "inlay.schedulerReplicas" .) "annotations" $scheduler.statefulsetAnnotations "container" $container "fsGroup" $scheduler.securityContext.fsGroup "volumes" (include "inlay.schedulerVolumes" .) "claims" (include "inlay.schedulerClaims" .)) }}
---
{{- /* Sidecars know this Service; it is also the address of a single replica. */}}
{{ include "inlay.service" (dict "root" . "name" "dapr-scheduler-server-a" "app" "dapr-scheduler-server" "ownPods" true "type" "ClusterIP" "annotations" $scheduler.service.annotations "ports" "- name: grpc\n  port: 443\n  targetPort: 50006" "metrics" true) }}
---
{{ include "inlay.service" (dict "root" . "name" "dapr-scheduler-server" "app" "dapr-scheduler-server" "ownPods" true "headless" true "type" "ClusterIP" "annotations" $scheduler.service.annotations "ports" "- name: grpc\n  port: 50006\n  targetPort: 50006" "metrics" true) }}
{{- end }}
{{- /* Whether jobs are kept in a file. Empty if not. */}}
{{- define "inlay.hasSchedulerFile" -}}
{{- if not (or .Values.dapr_scheduler.database.url .Values.dapr_scheduler.database.existingSecret) }}true{{ end }}
{{- end }}
{{- /* A scheduler that changes between a file and a database starts without its jobs. Deleting the StatefulSet confirms the change. */}}
{{- define "inlay.checkSchedulerStore" -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace "dapr-scheduler-server" }}
{{- $hadFile := has "--etcd-data-dir" (first .spec.template.spec.containers).args }}
{{- if ne $hadFile (eq (include "inlay.hasSchedulerFile" $) "true") }}
{{- fail (printf "the running scheduler keeps its jobs in %s, and this upgrade would leave them there (cure: run 'inlay scheduler export -k -o jobs.bin', then 'kubectl delete statefulset dapr-scheduler-server -n %s', repeat the upgrade, and run 'inlay scheduler import -k -f jobs.bin')" (ternary "a file" "a database" $hadFile) $.Release.Namespace) }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Jobs in a file belong to one replica; a database can serve several. */}}
{{- define "inlay.schedulerReplicas" -}}
{{- if include "inlay.hasSchedulerFile" . }}1{{ else }}
{{- ternary .Values.global.ha.replicaCount .Values.dapr_scheduler.replicaCount .Values.global.ha.enabled }}
{{- end }}
{{- end }}
{{- define "inlay.schedulerArgs" -}}
- --id
- $(POD_NAME)
- --mode
- kubernetes
- --tls-enabled
- --trust-domain
- {{ .Values.global.mtls.controlPlaneTrustDomain | quote }}
- --trust-anchors-file
- /var/run/secrets/dapr.io/tls/ca.crt
- --sentry-address
- dapr-sentry.{{ .Release.Namespace }}.svc{{ .Values.global.dnsSuffix }}:{{ .Values.dapr_sentry.ports.port }}
{{- with .Values.dapr_scheduler.database.url }}
- --database-url
- {{ . | quote }}
{{- end }}
{{- if include "inlay.hasSchedulerFile" . }}
- --etcd-data-dir
- {{ .Values.dapr_scheduler.cluster.etcdDataDirPath | quote }}
{{- end }}
{{- with .Values.dapr_scheduler.overrideBroadcastHostPort }}
- --override-broadcast-host-port
- {{ . | quote }}
{{- end }}
{{- end }}
{{- define "inlay.schedulerEnv" -}}
- name: INLAY_SCHEDULER_ADMIN_PORT
  value: "50007"
{{- with .Values.dapr_scheduler.database.existingSecret }}
{{- range $variable, $key := dict "DATABASE_URL" "url" "DATABASE_USERNAME" "username" "DATABASE_PASSWORD" "password" }}
- name: {{ $variable }}
  valueFrom:
    secretKeyRef:
      name: {{ $.Values.dapr_scheduler.database.existingSecret }}
      key: {{ $key }}
      optional: true
{{- end }}
{{- end }}
{{- end }}
{{- define "inlay.schedulerMounts" -}}
{{- if include "inlay.hasSchedulerFile" . }}
- name: dapr-scheduler-data-dir
  mountPath: {{ .Values.dapr_scheduler.cluster.etcdDataDirPath }}
{{- end }}
{{- end }}
{{- define "inlay.schedulerVolumes" -}}
{{- if and (include "inlay.hasSchedulerFile" .) .Values.dapr_scheduler.cluster.inMemoryStorage }}
- name: dapr-scheduler-data-dir
  emptyDir:
    medium: Memory
{{- end }}
{{- end }}
{{- define "inlay.schedulerClaims" -}}
{{- if and (include "inlay.hasSchedulerFile" .) (not .Values.dapr_scheduler.cluster.inMemoryStorage) }}
- metadata:
    name: dapr-scheduler-data-dir
  spec:
    accessModes: [ReadWriteOnce]
    {{- with .Values.dapr_scheduler.cluster.storageClassName }}
    storageClassName: {{ . }}
    {{- end }}
    resources:
      requests:
        storage: {{ .Values.dapr_scheduler.cluster.storageSize }}
{{- end }}
{{- end }}

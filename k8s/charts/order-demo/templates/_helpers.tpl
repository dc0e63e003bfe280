{{/* The Deployment of a service. Annotations of its pods select the sidecar or the embedded runtime: dict root, name, replicas,
port (whether other applications may call it), ingress (whether the Ingress routes to it). */}}
{{- define "order-demo.service" -}}
{{- $values := .root.Values -}}
{{- $isSidecar := eq $values.runtime "sidecar" -}}
{{- $traces := $values.traces.endpoint -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .name }}
  labels:
    {{- include "order-demo.labels" .name | nindent 4 }}
spec:
  replicas: {{ .replicas }}
  selector:
    matchLabels:
      app: {{ .name }}
  template:
    metadata:
      labels:
        {{- include "order-demo.labels" .name | nindent 8 }}
      annotations:
        dapr.io/enabled: "true"
        dapr.io/app-id: {{ .name }}
        {{- if .port }}
        dapr.io/app-port: "3000"
        {{- end }}
        dapr.io/config: {{ and $isSidecar $traces | empty | ternary "metrics" "traces" }}
        {{- if not $isSidecar }}
        inlay.dev/runtime: embedded
        {{- end }}
        {{- if .ingress }}
        # Other pods reach the methods of this application, health and metadata. The rest of the API stays in the pod.
        inlay.dev/enable-ingress: "true"
        {{- end }}
    spec:
      {{- with $values.image.pullSecrets }}
      imagePullSecrets:
      {{- range . }}
      - name: {{ . }}
      {{- end }}
      {{- end }}
      containers:
      - name: {{ .name }}
        image: {{ printf "%v/%v:%v" $values.image.registry .name $values.image.tag }}
        imagePullPolicy: {{ include "order-demo.pullPolicy" .root }}
        ports:
        - name: http
          containerPort: 3000
        env:
        - name: APP_PORT
          value: "3000"
        # Every pod can reach this port, so Actuator serves only the probes.
        - name: MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE
          value: health
        - name: MANAGEMENT_ENDPOINTS_WEB_DISCOVERY_ENABLED
          value: "false"
        {{- if $traces }}
        - name: MANAGEMENT_TRACING_EXPORT_ZIPKIN_ENDPOINT
          value: {{ $traces }}
        - name: MANAGEMENT_TRACING_SAMPLING_PROBABILITY
          value: "1.0"
        {{- end }}
        {{- if $isSidecar }}
        {{- include "order-demo.sidecarEnv" . | nindent 8 }}
        {{- if eq .name "order-service" }}
        # The pods share their actors, jobs and workflows as a cluster in Redis.
        - name: INLAY_CLUSTER_STORE
          value: redis
        - name: INLAY_CLUSTER_METADATA_REDISHOST
          value: {{ $values.redis.host }}
        - name: INLAY_CLUSTER_METADATA_REDISPASSWORD
          value: $(REDIS_PASSWORD)
        # The sidecar has the usual port.
        - name: INLAY_INTERNAL_GRPC_PORT
          value: "50003"
        {{- end }}
        {{- else }}
        # The dashboard reads the API, which listens on the loopback address, through port forwarding.
        - name: INLAY_API_ENABLED
          value: "true"
        {{- end }}
        # On a busy node, the start takes minutes and a response seconds.
        startupProbe:
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 300
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 2
          timeoutSeconds: 5
        livenessProbe:
          httpGet:
            path: /actuator/health/liveness
            port: http
          timeoutSeconds: 5
        {{- with $values.resources }}
        resources:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        securityContext:
          {{- include "order-demo.securityContext" 10001 | nindent 10 }}
        volumeMounts:
        # SQLite and Netty extract native libraries to this folder.
        - name: tmp
          mountPath: /tmp
        {{- if $isSidecar }}
        - name: config
          mountPath: /config
          readOnly: true
        {{- end }}
      volumes:
      - name: tmp
        emptyDir: {}
      {{- if $isSidecar }}
      - name: config
        configMap:
          name: {{ .name }}
      {{- end }}
{{- end }}

{{/* The environment of a service whose runtime communicates through a sidecar. */}}
{{- define "order-demo.sidecarEnv" -}}
- name: INLAY_RESOURCES_PATHS
  value: /config/resources.yaml
# The runtime writes its name resolution file to this folder.
- name: HOME
  value: /tmp
# The sidecar receives the calls from other applications.
- name: INLAY_INVOKE_SERVE
  value: "false"
- name: INLAY_STATE_EMBEDDED
  value: "false"
# Moves clients with persistent connections to other pods before the shutdown.
- name: INLAY_SHUTDOWN_DELAY
  value: 2s
- name: REDIS_PASSWORD
  valueFrom:
    secretKeyRef:
      {{- include "order-demo.passwordRef" .root | nindent 6 }}
{{- end }}

{{/* The default registry is only a name for images that users build: anyone could publish there, so nodes must not pull from it. */}}
{{- define "order-demo.pullPolicy" -}}
{{- .Values.image.pullPolicy | default (eq .Values.image.registry "ghcr.io/inlay" | ternary "Never" "IfNotPresent") }}
{{- end }}

{{/* Whether the cluster generates the password of Redis. Empty if not. An upgrade with --reuse-values passes the password that
was once the default, which everyone knows. */}}
{{- define "order-demo.generatesPassword" -}}
{{- if and .Values.redis.enabled (eq (.Values.redis.password | default "order-demo") "order-demo") }}true{{ end }}
{{- end }}

{{- define "order-demo.passwordRef" -}}
{{- if include "order-demo.generatesPassword" . -}}
name: redis-generated
key: token
{{- else -}}
name: redis
key: redis-password
{{- end }}
{{- end }}

{{/* The claim for the data of Redis: dict annotations (optional), labels (optional). */}}
{{- define "order-demo.claim" -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: redis-data
  labels:
    {{- include "order-demo.labels" "redis" | nindent 4 }}
    {{- with .labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- with .annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
{{- end }}

{{/* Whether this upgrade replaces a running Redis without a volume by one with the claim. Empty if not. */}}
{{- define "order-demo.migratesRedis" -}}
{{- if and .Release.IsUpgrade .Values.redis.enabled (not .Values.redis.storage) (not .Values.redis.ephemeral) }}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace "redis-master" }}
{{- if dig "status" "readyReplicas" 0 $running }}
{{- range $running.spec.template.spec.volumes }}
{{- if and (eq .name "data") (hasKey . "emptyDir") }}true{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Every pod can read the metrics, so their labels must not contain paths, which have the ids of customers. */}}
{{- define "order-demo.metrics" -}}
metric:
  enabled: true
  http:
    increasedCardinality: false
{{- end }}

{{/* The manifests of the runtime in a service with a sidecar: dict name, resources. */}}
{{- define "order-demo.config" -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .name }}
  labels:
    {{- include "order-demo.labels" .name | nindent 4 }}
data:
  resources.yaml: |
    {{- .resources | nindent 4 }}
{{- end }}

{{/* Labels without the names of the chart and the release, because k8s/ contains the rendered manifests. */}}
{{- define "order-demo.labels" -}}
app: {{ . }}
app.kubernetes.io/name: {{ . }}
app.kubernetes.io/part-of: order-demo
{{- end }}

{{- define "order-demo.securityContext" -}}
runAsNonRoot: true
runAsUser: {{ . }}
runAsGroup: {{ . }}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
seccompProfile:
  type: RuntimeDefault
{{- end }}

{{/* The state store of order-service. */}}
{{- define "order-demo.store" -}}
# The same Redis as the state store of the sidecar, so that orders are also available through its state API.
apiVersion: dapr.io/v1alpha1
kind: Component
metadata:
  name: statestore
spec:
  type: state.redis
  version: v1
  initTimeout: 1m
  metadata:
  - name: redisHost
    value: {{ .Values.redis.host }}
  - name: redisPassword
    envRef: REDIS_PASSWORD
  - name: outboxPublishPubsub
    value: pubsub
  - name: outboxPublishTopic
    value: orders.placed
---
{{ include "order-demo.broker" . }}
{{- end }}

{{/* The broker of both services. */}}
{{- define "order-demo.broker" -}}
apiVersion: dapr.io/v1alpha1
kind: Component
metadata:
  name: pubsub
spec:
  type: pubsub.redis
  version: v1
  initTimeout: 1m
  metadata:
  - name: redisHost
    value: {{ .Values.redis.host }}
  - name: redisPassword
    envRef: REDIS_PASSWORD
{{- end }}

{{/* The address of order-service for client-service. */}}
{{- define "order-demo.endpoint" -}}
# Sends calls to order-service through the sidecar of this pod.
apiVersion: dapr.io/v1alpha1
kind: HTTPEndpoint
metadata:
  name: order-service
spec:
  baseUrl: http://127.0.0.1:3500/v1.0/invoke/order-service/method
---
{{ include "order-demo.broker" . }}
{{- end }}

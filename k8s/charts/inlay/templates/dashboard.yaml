{{- define "inlay.dashboardArgs" -}}
{{- $dashboard := .Values.dapr_dashboard -}}
- --mode
- kubernetes
- --port
- "8080"
- --healthz-port
- "8081"
{{- if .Values.global.rbac.namespaced }}
- --watch-namespace
- {{ .Release.Namespace | quote }}
{{- end }}
{{- with $dashboard.oidc.issuerURL }}
- --oidc-issuer-url
- {{ . | quote }}
- --oidc-client-id
- {{ $dashboard.oidc.clientID | quote }}
- --oidc-scopes
- {{ $dashboard.oidc.scopes | quote }}
{{- end }}
{{- end }}
{{- define "inlay.dashboardEnv" -}}
{{- with .Values.dapr_dashboard.zipkinURL }}
- name: INLAY_DASHBOARD_ZIPKIN_URL
  value: {{ . | quote }}
{{- end }}
{{- with .Values.dapr_dashboard.oidc.clientSecretName }}
- name: INLAY_DASHBOARD_OIDC_CLIENT_SECRET
  valueFrom:
    secretKeyRef:
      name: {{ . }}
      key: client-secret
{{- end }}
{{- end }}
{{- define "inlay.dashboardPorts" -}}
- name: http
  containerPort: 8080
- name: spans
  containerPort: 9411
{{- end }}
{{- define "inlay.dashboardServicePorts" -}}
- name: http
  port: 8080
  targetPort: 8080
# Applications send their spans here, in the format of Zipkin or OpenTelemetry.
- name: spans
  port: 9411
  targetPort: 9411
{{- end }}
{{- if .Values.dapr_dashboard.enabled }}
{{- $dashboard := .Values.dapr_dashboard }}
{{- $container := include "inlay.container" (dict "root" . "name" "dapr-dashboard" "image" $dashboard.image.name "command" "/dashboard" "roles" (list "dashboard") "values" $dashboard "args" (include "inlay.dashboardArgs" .) "env" (include "inlay.dashboardEnv" .) "ports" (include "inlay.dashboardPorts" .) "healthz" 8081) }}
{{- /* One replica, because it keeps traces and sessions in memory. */}}
{{ include "inlay.deployment" (dict "root" . "name" "dapr-dashboard" "component" "dashboard" "role" "dashboard" "roles" (list "dashboard") "account" "dapr-dashboard" "isSingle" true "replicas" 1 "annotations" $dashboard.deploymentAnnotations "container" $container) }}
---
{{ include "inlay.service" (dict "root" . "name" "dapr-dashboard" "app" "dapr-dashboard" "ownPods" true "type" $dashboard.service.type "annotations" $dashboard.service.annotations "ports" (include "inlay.dashboardServicePorts" .) "metrics" true) }}
{{- if $dashboard.ingress.enabled }}
{{- if not (or $dashboard.ingress.tlsSecretName $dashboard.ingress.externalTLS) }}
{{- fail "dapr_dashboard.ingress has no TLS, so the users' tokens would be sent in plain text (expected: tlsSecretName, or externalTLS=true if a load balancer or the controller provides TLS)" }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: dapr-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    app: dapr-dashboard
    {{- include "inlay.labels" . | nindent 4 }}
  {{- with $dashboard.ingress.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $dashboard.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with $dashboard.ingress.tlsSecretName }}
  tls:
  - secretName: {{ . }}
    hosts: [{{ $dashboard.ingress.host | quote }}]
  {{- end }}
  rules:
  - host: {{ $dashboard.ingress.host | quote }}
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: dapr-dashboard
            port:
              name: http
{{- end }}
---
# Whoever may create its token (inlay dashboard -k does) sees all applications. Others sign in with tokens of their own.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: dapr-dashboard-viewer
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "inlay.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
{{- $isNamespaced := .Values.global.rbac.namespaced }}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "Role" "ClusterRole" $isNamespaced }}
metadata:
  name: dapr-dashboard-viewer
  {{- if $isNamespaced }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    {{- include "inlay.labels" . | nindent 4 }}
rules:
- apiGroups: [""]
  resources: [pods, pods/log]
  verbs: [get, list]
# To read and change the state of applications.
- apiGroups: [""]
  resources: [pods/portforward]
  verbs: [get, create]
# When the root certificate expires.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get]
  resourceNames: [dapr-trust-bundle]
- apiGroups: [dapr.io]
  resources: [components, configurations, resiliencies, subscriptions]
  verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "RoleBinding" "ClusterRoleBinding" $isNamespaced }}
metadata:
  name: dapr-dashboard-viewer
  {{- if $isNamespaced }}
  namespace: {{ .Release.Namespace }}
  {{- end }}
  labels:
    {{- include "inlay.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ ternary "Role" "ClusterRole" $isNamespaced }}
  name: dapr-dashboard-viewer
subjects:
- kind: ServiceAccount
  name: dapr-dashboard-viewer
  namespace: {{ .Release.Namespace }}
{{- end }}

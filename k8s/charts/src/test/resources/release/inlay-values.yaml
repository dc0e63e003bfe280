global:
  registry: ghcr.io/inlay
  tag: 0.1.0-SNAPSHOT
  imagePullPolicy: ""
  imagePullSecrets: ""
  dnsSuffix: .cluster.local
  logAsJson: false
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  labels: {}
  seccompProfile: RuntimeDefault
  daprControlPlaneOs: linux
  rbac:
    namespaced: false
  singleProcess:
    enabled: false
  ha:
    enabled: false
    replicaCount: 3
    topologyKey: topology.kubernetes.io/zone
    podAntiAffinityPolicy: preferredDuringSchedulingIgnoredDuringExecution
    disruption:
      minimumAvailable: ""
      maximumUnavailable: 25%
  prometheus:
    enabled: true
    port: 9090
  mtls:
    enabled: true
    workloadCertTTL: 24h
    allowedClockSkew: 15m
    controlPlaneTrustDomain: cluster.local
    mountSentryVolume: true
  actors:
    enabled: true
    serviceName: placement
  reminders:
    serviceName: ""
  scheduler:
    enabled: true
  issuerFilenames: {}
  argoRolloutServiceReconciler:
    enabled: false
  operator:
    watchdogCanPatchPodLabels: false
  k8sLabels:
    app.kubernetes.io/name: "{{ .Release.Name }}"
    app.kubernetes.io/version: "{{ .Values.global.tag }}"
    app.kubernetes.io/part-of: dapr
    app.kubernetes.io/managed-by: "{{ .Release.Service }}"
dapr_config:
  dapr_config_chart_included: true
  dapr_default_system_config_name: daprsystem
dapr_rbac:
  secretReader:
    enabled: false
    namespace: default
  serviceAccount:
    injector:
      annotations: {}
    operator:
      annotations: {}
    placement:
      annotations: {}
    dashboard:
      annotations: {}
    scheduler:
      annotations: {}
    sentry:
      annotations: {}
dapr_sentry:
  replicaCount: 1
  logLevel: info
  image:
    name: control-plane
  deploymentAnnotations: {}
  service:
    type: ClusterIP
    annotations: {}
  ports:
    port: 443
    targetPort: 50001
  tls:
    issuer:
      certPEM: ""
      keyPEM: ""
    root:
      certPEM: ""
    trustDomain: cluster.local
  jwt:
    enabled: false
    keyFilename: ""
    jwksFilename: ""
    issuer: ""
    signingAlgorithm: ""
    keyID: ""
    ttl: ""
  oidc:
    enabled: false
    server:
      port: 9080
    jwksURI: ""
    pathPrefix: ""
    allowedHosts: []
    tls:
      enabled: true
      certFile: ""
      keyFile: ""
  runAsNonRoot: true
  resources: &resources
    requests:
      cpu: 50m
      memory: 192Mi
    limits:
      memory: 320Mi
  extraEnvVars: {}
  livenessProbe: &liveness
    initialDelaySeconds: 180
    periodSeconds: 10
    timeoutSeconds: 10
    failureThreshold: 5
  readinessProbe: &readiness
    initialDelaySeconds: 1
    periodSeconds: 1
    timeoutSeconds: 3
    failureThreshold: 3
  debug: &debug
    enabled: false
    port: 40000
    initialDelaySeconds: 30000
dapr_operator:
  replicaCount: 1
  logLevel: info
  image:
    name: control-plane
  watchInterval: "0"
  watchNamespace: ""
  maxPodRestartsPerMinute: 20
  deploymentAnnotations: {}
  apiService:
    type: ClusterIP
    annotations: {}
  webhookService:
    type: ClusterIP
    annotations: {}
  ports:
    port: 443
    targetPort: 6500
  serviceReconciler:
    enabled: true
  runAsNonRoot: true
  resources: *resources
  extraEnvVars: {}
  livenessProbe: *liveness
  readinessProbe: *readiness
  debug: *debug
dapr_placement:
  ha: false
  scaleZero: false
  logLevel: info
  image:
    name: control-plane
  statefulsetAnnotations: {}
  service:
    annotations: {}
  ports:
    apiPort: 50005
  replicationFactor: 100
  keepAliveTime: 2s
  keepAliveTimeout: 3s
  disseminateTimeout: 8s
  disseminateCoalesceWindow: 0s
  metadataEnabled: false
  runAsNonRoot: true
  resources: *resources
  extraEnvVars: {}
  livenessProbe: *liveness
  readinessProbe: *readiness
  debug: *debug
dapr_sidecar_injector:
  enabled: true
  replicaCount: 1
  logLevel: info
  image:
    name: daprd
  injectorImage:
    name: control-plane
  deploymentAnnotations: {}
  service:
    type: ClusterIP
    annotations: {}
  webhookFailurePolicy: ""
  sidecarImagePullPolicy: ""
  sidecarRunAsNonRoot: true
  sidecarReadOnlyRootFilesystem: true
  sidecarDropALLCapabilities: true
  sidecarSeccompProfile: RuntimeDefault
  enableK8sDownwardAPIs: false
  nativeSidecar: auto
  allowedServiceAccounts: ""
  allowedServiceAccountsPrefixNames: ""
  kubeClusterDomain: cluster.local
  ignoreEntrypointTolerations: '[{"effect":"NoSchedule","key":"alibabacloud.com/eci"},{"effect":"NoSchedule","key":"azure.com/aci"},{"effect":"NoSchedule","key":"aws"},{"effect":"NoSchedule","key":"huawei.com/cci"}]'
  hostNetwork: false
  healthzPort: 8080
  objectSelector: {}
  namespaceSelector: {}
  runAsNonRoot: true
  resources: *resources
  extraEnvVars: {}
  livenessProbe: *liveness
  readinessProbe: *readiness
  debug: *debug
dapr_dashboard:
  enabled: true
  logLevel: info
  image:
    name: control-plane
  deploymentAnnotations: {}
  service:
    type: ClusterIP
    annotations: {}
  ingress:
    enabled: false
    host: ""
    className: ""
    annotations: {}
    tlsSecretName: ""
  zipkinURL: ""
  oidc:
    issuerURL: ""
    clientID: ""
    clientSecretName: ""
    scopes: openid email groups
  runAsNonRoot: true
  resources:
    requests:
      cpu: 50m
      memory: 256Mi
    limits:
      memory: 448Mi
  extraEnvVars: {}
  livenessProbe: *liveness
  readinessProbe: *readiness
  debug: *debug
dapr_scheduler:
  replicaCount: 1
  logLevel: info
  image:
    name: control-plane
  database:
    url: ""
    existingSecret: ""
  cluster:
    etcdDataDirPath: /var/run/data/dapr-scheduler
    storageClassName: ""
    storageSize: 1Gi
    inMemoryStorage: false
  overrideBroadcastHostPort: ""
  statefulsetAnnotations: {}
  service:
    annotations: {}
  securityContext:
    runAsNonRoot: true
    fsGroup: 65532
  resources: *resources
  extraEnvVars: {}
  livenessProbe: *liveness
  readinessProbe: *readiness
  debug: *debug

# The values have the same names and meanings as those of Dapr's chart. Additional values are marked with (Inlay).

global:
  # The registry of the images. Not used for image names that contain a slash.
  registry: ghcr.io/inlay
  # The tag of the images.
  tag: 0.1.0-SNAPSHOT
  # Empty means Never for the default registry, which is only a name for images that you build and load, and IfNotPresent
  # for any other.
  imagePullPolicy: ""
  # The name of a Secret with credentials for the registry, or a list of names or of {name: …}.
  imagePullSecrets: ""
  # The domain suffix of Services in this cluster.
  dnsSuffix: .cluster.local
  logAsJson: false
  priorityClassName: ""
  nodeSelector: {}
  tolerations: []
  labels: {}
  seccompProfile: RuntimeDefault
  daprControlPlaneOs: linux
  rbac:
    # Whether to restrict the control plane to its own namespace, which must also contain the applications.
    namespaced: false
  # (Inlay) Runs sentry, operator, injector and placement in one pod, for small clusters. The Services do not change.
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
    # Whether instances of applications use mTLS. The control plane always does.
    enabled: true
    workloadCertTTL: 24h
    allowedClockSkew: 15m
    controlPlaneTrustDomain: cluster.local
    mountSentryVolume: true
  # Whether runtimes can have actors, which placement distributes.
  actors:
    enabled: true
    serviceName: placement
  # A service for actor reminders other than the scheduler.
  reminders:
    serviceName: ""
  # The scheduler keeps jobs and actor reminders, and triggers them.
  scheduler:
    enabled: true
  # Additions to the pods of the control plane: a list for all roles, or lists by role (sentry, operator, injector,
  # placement, scheduler).
  # extraVolumes:
  # extraVolumeMounts:
  # extraContainers:
  # initContainers:
  issuerFilenames: {}
  argoRolloutServiceReconciler:
    enabled: false
  operator:
    watchdogCanPatchPodLabels: false
  # Labels of all resources. The values are templates.
  k8sLabels:
    app.kubernetes.io/name: "{{ .Release.Name }}"
    app.kubernetes.io/version: "{{ .Values.global.tag }}"
    app.kubernetes.io/part-of: dapr
    app.kubernetes.io/managed-by: "{{ .Release.Service }}"

dapr_config:
  # Whether to create the Configuration of the control plane.
  dapr_config_chart_included: true
  dapr_default_system_config_name: daprsystem

dapr_rbac:
  # Whether pods with the default service account may read all Secrets in the namespace. Components do not need it,
  # because the operator resolves their references. To grant access to a single Secret, see docs/secrets.md.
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
  # A custom certificate authority (PEM). By default, sentry creates one.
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
  # Sufficient for clusters with thousands of workloads; see docs/kubernetes/install.md.
  resources: &resources
    requests:
      cpu: 50m
      memory: 192Mi
    limits:
      memory: 320Mi
  extraEnvVars: {}
  # Checks whether the process accepts connections.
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
    # Whether to enable remote debugging (JDWP).
    enabled: false
    port: 40000
    # The delay of the liveness probe, so that a container suspended at a breakpoint is not restarted.
    initialDelaySeconds: 30000

dapr_operator:
  replicaCount: 1
  logLevel: info
  image:
    name: control-plane
  # How often to look for pods without a sidecar: 0 (never; on Kubernetes before 1.28: 1m), once, or a duration.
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
  # Three replicas, even if global.ha.enabled is false.
  ha: false
  # No replicas. Runtimes wait for placement then.
  scaleZero: false
  logLevel: info
  image:
    name: control-plane
  statefulsetAnnotations: {}
  service:
    annotations: {}
  ports:
    apiPort: 50005
  # How many places each runtime has in the hash ring that distributes actors. All must use the same number.
  replicationFactor: 100
  # How often placement checks the connection to a runtime, and how long it waits for the answer before others take over the
  # actors. From 1s to 10s.
  keepAliveTime: 2s
  keepAliveTimeout: 3s
  # How long a runtime may take to follow a change before it is disconnected.
  disseminateTimeout: 8s
  # How long to collect changes before the next ones are sent.
  disseminateCoalesceWindow: 0s
  # Whether to serve the hosts of all actor types as /placement/state on port 8080.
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
  # The sidecar's image.
  image:
    name: daprd
  injectorImage:
    name: control-plane
  deploymentAnnotations: {}
  service:
    type: ClusterIP
    annotations: {}
  # Fail, Ignore (Dapr's default) or empty. Empty means Fail for pods with a sidecar, which then cannot be created while
  # the injector is unavailable; other pods are not affected. Kubernetes before 1.28 cannot distinguish them, so empty
  # means Ignore there, and the operator restarts pods without a sidecar.
  webhookFailurePolicy: ""
  # Empty means the same as in global.imagePullPolicy.
  sidecarImagePullPolicy: ""
  sidecarRunAsNonRoot: true
  sidecarReadOnlyRootFilesystem: true
  sidecarDropALLCapabilities: true
  # (Inlay) The seccomp profile of sidecars, unless an annotation of the pod sets another one. Empty to use that of the
  # pod.
  sidecarSeccompProfile: RuntimeDefault
  enableK8sDownwardAPIs: false
  # Whether to use native sidecar containers: true, false, or auto (if the cluster supports them, since Kubernetes
  # 1.29).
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

# (Inlay) The dashboard. Everyone sees what their own rights in the cluster allow.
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
    # Whether a load balancer or the controller provides TLS, so that no tlsSecretName is needed.
    externalTLS: false
  # A Zipkin server whose traces are shown, too, such as http://zipkin.default:9411.
  zipkinURL: ""
  # An OpenID Connect provider to sign in with. It must be the one that the API server trusts (--oidc-issuer-url).
  oidc:
    issuerURL: ""
    clientID: ""
    # A Secret with the key client-secret; none for a public client.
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
  # (Inlay) The number of replicas with a database; more with global.ha.enabled. With a file there is one.
  replicaCount: 1
  logLevel: info
  image:
    name: control-plane
  # (Inlay) Where jobs are kept. By default in a file on a volume; several replicas need PostgreSQL. See
  # docs/kubernetes/scheduler.md.
  database:
    # Such as jdbc:postgresql://postgres.example:5432/inlay
    url: ""
    # A Secret with the keys username and password, and url if it is not set above.
    existingSecret: ""
  cluster:
    # The folder of the file. The name is Dapr's.
    etcdDataDirPath: /var/run/data/dapr-scheduler
    storageClassName: ""
    storageSize: 1Gi
    # Whether to keep the file in memory. Jobs are then lost when the pod ends.
    inMemoryStorage: false
  # The address that applications get instead of that of the pod, as host:port.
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

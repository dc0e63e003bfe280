# The runtime of the services: embedded (pods have one container) or sidecar (pods have two containers).
runtime: embedded

image:
  registry: ghcr.io/inlay
  tag: 0.1.0-SNAPSHOT
  # Empty means Never for the default registry, which is only a name for images that you build and load, and IfNotPresent
  # for any other.
  pullPolicy: ""
  # Names of Secrets with credentials for the registry.
  pullSecrets: []

orderService:
  replicas: 1

clientService:
  # Whether to deploy client-service, which sends an order every second.
  enabled: true

# Resources of each service.
resources:
  requests:
    cpu: 50m
    memory: 256Mi
  limits:
    memory: 384Mi

redis:
  # Whether to deploy Redis. If false, redis.host must be the address of an existing one.
  enabled: true
  image: redis:7-alpine
  pullPolicy: IfNotPresent
  host: redis-master:6379
  # Stored in the Secret redis. Empty means a password that the cluster generates, or order-demo for an existing Redis.
  password: ""
  # The size of the volume for the orders, in a claim that outlives the release. It cannot be set or changed by an upgrade.
  # Empty means 1Gi, in a claim that is deleted with the release.
  storage: ""
  # Whether to use no volume if storage is empty, for clusters that have none. Orders are then lost with the pod.
  ephemeral: false

traces:
  # Where spans are sent in Zipkin's format: by default to the dashboard. Empty for none.
  endpoint: http://dapr-dashboard.dapr-system.svc.cluster.local:9411/api/v2/spans

# Exposes the methods, the health and the metadata of order-service outside of the cluster.
ingress:
  enabled: false
  className: ""
  host: ""

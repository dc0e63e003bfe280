runtime: embedded
image:
  registry: ghcr.io/inlay
  tag: 0.1.0-SNAPSHOT
  pullPolicy: ""
  pullSecrets: []
orderService:
  replicas: 1
clientService:
  enabled: true
resources:
  requests:
    cpu: 50m
    memory: 256Mi
  limits:
    memory: 384Mi
redis:
  enabled: true
  image: redis:7-alpine
  pullPolicy: IfNotPresent
  host: redis-master:6379
  password: ""
  storage: ""
  ephemeral: false
traces:
  endpoint: http://dapr-dashboard.dapr-system.svc.cluster.local:9411/api/v2/spans
ingress:
  enabled: false
  className: ""
  host: ""

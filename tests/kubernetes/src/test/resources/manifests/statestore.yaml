apiVersion: dapr.io/v1alpha1
kind: Component
metadata:
  name: statestore
spec:
  type: state.redis
  version: v1
  initTimeout: 30s
  metadata:
  - name: redisHost
    value: ${host}
  - name: actorStateStore
    value: "true"
auth:
  secretStore: kubernetes

apiVersion: dapr.io/v1alpha1
kind: Component
metadata: {name: memory}
spec:
  type: state.in-memory
  version: v1
  metadata:
    - {name: actorStateStore, value: "true"}
---
# Without the built-in retries, which take five seconds.
apiVersion: dapr.io/v1alpha1
kind: Resiliency
metadata: {name: unhosted}
spec:
  policies:
    retries:
      none: {policy: constant, duration: 1ms, maxRetries: 0}
  targets:
    actors:
      Basket: {retry: none}

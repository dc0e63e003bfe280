apiVersion: dapr.io/v1alpha1
kind: Component
metadata: {name: memory}
spec: {type: state.in-memory, version: v1, metadata: []}
---
apiVersion: dapr.io/v1alpha1
kind: Component
metadata: {name: lite}
spec:
  type: state.sqlite
  version: v1
  metadata:
    - {name: connectionString, value: "file:$(folder)/state.db"}

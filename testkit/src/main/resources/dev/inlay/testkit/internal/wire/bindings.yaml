apiVersion: dapr.io/v1alpha1
kind: Component
metadata: {name: files}
spec:
  type: bindings.localstorage
  version: v1
  metadata:
    - {name: rootPath, value: "$(folder)/files"}
---
apiVersion: dapr.io/v1alpha1
kind: Component
metadata: {name: yearly}
spec:
  type: bindings.cron
  version: v1
  metadata:
    - {name: schedule, value: "@every 8760h"}
    - {name: direction, value: input}

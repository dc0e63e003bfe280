apiVersion: dapr.io/v1alpha1
kind: Component
metadata: {name: config}
spec:
  type: configuration.in-memory
  version: v1
  metadata:
    - name: items
      value: |
        a=1
        b/c\ d=grüße
        e=3

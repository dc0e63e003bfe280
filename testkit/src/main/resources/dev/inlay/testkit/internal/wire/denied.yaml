apiVersion: dapr.io/v1alpha1
kind: Configuration
metadata: {name: denied}
spec:
  api:
    denied:
      - {name: state, version: v1.0, protocol: http}
      - {name: publish, version: v1.0, protocol: grpc}
      - {name: healthz, version: v1.0, protocol: http}
      - {name: lock, version: v1.0-alpha1, protocol: http}
      - {name: conversation, version: v1alpha1, protocol: HTTP}
      - {name: metadata/x, version: v1.0, protocol: http}
      - {name: secrets, version: v1.0}

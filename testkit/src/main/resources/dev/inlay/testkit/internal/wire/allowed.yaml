apiVersion: dapr.io/v1alpha1
kind: Configuration
metadata: {name: allowed}
spec:
  api:
    allowed:
      - {name: state, version: v1.0, protocol: http}
      - {name: publish, version: v1.0, protocol: http}
      - {name: metadata, version: v1.0, protocol: http}
    denied:
      - {name: publish, version: v1.0, protocol: http}

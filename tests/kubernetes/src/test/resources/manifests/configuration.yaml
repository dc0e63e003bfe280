apiVersion: dapr.io/v1alpha1
kind: Configuration
metadata:
  name: nodeconfig
spec:
  api:
    denied:
    - name: secrets
      version: v1
      protocol: http

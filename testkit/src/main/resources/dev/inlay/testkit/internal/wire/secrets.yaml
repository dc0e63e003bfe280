apiVersion: dapr.io/v1alpha1
kind: Component
metadata: {name: secretfile}
spec:
  type: secretstores.local.file
  version: v1
  metadata:
    - {name: secretsFile, value: "$(folder)/resources/secrets.json"}
    - {name: nestedSeparator, value: ":"}

apiVersion: dapr.io/v1alpha1
kind: Configuration
metadata:
  name: restricted
spec:
  accessControl:
    defaultAction: allow
    trustDomain: public
    policies:
    - appId: with-daprd
      namespace: mixed
      trustDomain: public
      defaultAction: allow
      operations:
      - name: /order
        httpVerb: ["*"]
        action: deny
    - appId: denied
      namespace: mixed
      trustDomain: public
      defaultAction: allow
      operations:
      - name: /order
        httpVerb: ["*"]
        action: deny

# Dapr's control plane needs more permissions than the chart grants.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dapr-permissions
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cluster-admin
subjects:
- kind: ServiceAccount
  name: dapr-sentry
  namespace: dapr-system
- kind: ServiceAccount
  name: dapr-operator
  namespace: dapr-system
- kind: ServiceAccount
  name: dapr-injector
  namespace: dapr-system

apiVersion: v1
kind: ConfigMap
metadata:
  name: ${id}
data:
  resources.yaml: |
    # The same Redis as the state store of the sidecar.
    apiVersion: dapr.io/v1alpha1
    kind: Component
    metadata:
      name: statestore
    spec:
      type: state.redis
      version: v1
      initTimeout: 5m
      metadata:
      - name: redisHost
        value: redis-master:6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${id}
spec:
  selector:
    matchLabels:
      app: ${label}
  template:
    metadata:
      labels:
        app: ${label}
      # Without a request of its own, the sidecar gets almost no CPU time while the application starts.
      annotations: {dapr.io/enabled: "true", dapr.io/app-id: ${id}, dapr.io/app-port: "3000", dapr.io/sidecar-cpu-request: 50m, ${annotations}}
    spec:
      # Without a readiness probe, the readiness of the pod is that of its sidecar.
      containers:
      - name: ${label}
        image: ${registry}/order-service:${tag}
        imagePullPolicy: ${pullPolicy}
        resources:
          requests:
            cpu: 50m
        env:
        - name: JAVA_TOOL_OPTIONS
          value: ${jvm}
        - name: APP_PORT
          value: "3000"
        - name: INLAY_APP_ID
          value: ${id}
        - name: INLAY_RESOURCES_PATHS
          value: /config/resources.yaml
        - name: INLAY_INVOKE_SERVE
          value: "false"
        volumeMounts:
        - {name: config, mountPath: /config}
      volumes:
      - name: config
        configMap:
          name: ${id}

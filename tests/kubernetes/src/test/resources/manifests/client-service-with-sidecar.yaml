# Takes the place of pythonapp in Dapr's sample hello-kubernetes.
apiVersion: v1
kind: ConfigMap
metadata:
  name: pythonapp
data:
  resources.yaml: |
    apiVersion: dapr.io/v1alpha1
    kind: HTTPEndpoint
    metadata:
      name: order-service
    spec:
      baseUrl: http://127.0.0.1:3500/v1.0/invoke/nodeapp/method
    ---
    apiVersion: dapr.io/v1alpha1
    kind: Component
    metadata:
      name: pubsub
    spec:
      type: pubsub.in-memory
      version: v1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pythonapp
spec:
  selector:
    matchLabels:
      app: python
  template:
    metadata:
      labels:
        app: python
      annotations:
        dapr.io/enabled: "true"
        dapr.io/app-id: pythonapp
        dapr.io/sidecar-cpu-request: 50m
    spec:
      containers:
      - name: python
        image: ${registry}/client-service:${tag}
        imagePullPolicy: ${pullPolicy}
        resources:
          requests:
            cpu: 50m
        env:
        - name: JAVA_TOOL_OPTIONS
          value: ${jvm}
        - name: INLAY_RESOURCES_PATHS
          value: /config/resources.yaml
        - name: INLAY_INVOKE_SERVE
          value: "false"
        volumeMounts:
        - {name: config, mountPath: /config}
      volumes:
      - name: config
        configMap:
          name: pythonapp

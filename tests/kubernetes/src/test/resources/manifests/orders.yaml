# client-service subscribes to a topic.
apiVersion: dapr.io/v1alpha1
kind: Component
metadata:
  name: pubsub
spec:
  type: pubsub.redis
  version: v1
  initTimeout: 30s
  metadata:
  - name: redisHost
    value: redis-master:6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: order-service
spec:
  selector:
    matchLabels:
      app: order-service
  template:
    metadata:
      labels:
        app: order-service
      annotations:
        dapr.io/enabled: "true"
        dapr.io/app-id: order-service
        dapr.io/app-port: "3000"
        inlay.dev/runtime: embedded
    spec:
      containers:
      - name: application
        image: ${registry}/order-service:${tag}
        imagePullPolicy: ${pullPolicy}
        # Without this request, a restarting control plane could take all CPU time of a busy node.
        resources:
          requests:
            cpu: 50m
        env:
        - name: JAVA_TOOL_OPTIONS
          value: ${jvm}
        - name: APP_PORT
          value: "3000"
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: 3000
          periodSeconds: 1
          timeoutSeconds: 5
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: client-service
spec:
  selector:
    matchLabels:
      app: client-service
  template:
    metadata:
      labels:
        app: client-service
      annotations:
        dapr.io/enabled: "true"
        dapr.io/app-id: client-service
        inlay.dev/runtime: embedded
    spec:
      containers:
      - name: application
        image: ${registry}/client-service:${tag}
        imagePullPolicy: ${pullPolicy}
        resources:
          requests:
            cpu: 50m
        env:
        - name: JAVA_TOOL_OPTIONS
          value: ${jvm}
        - name: APP_PORT
          value: "3001"
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: 3001
          periodSeconds: 1
          timeoutSeconds: 5

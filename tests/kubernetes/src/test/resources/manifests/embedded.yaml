apiVersion: apps/v1
kind: Deployment
metadata:
  name: embedded
spec:
  selector:
    matchLabels:
      app: embedded
  template:
    metadata:
      labels:
        app: embedded
      annotations:
        dapr.io/enabled: "true"
        dapr.io/app-id: embedded
        dapr.io/app-port: "3000"
        inlay.dev/runtime: embedded
    spec:
      containers:
      - name: application
        image: ${registry}/order-service:${tag}
        imagePullPolicy: ${pullPolicy}
        env:
        - name: JAVA_TOOL_OPTIONS
          value: ${jvm}
        - name: APP_PORT
          value: "3000"
        # The test sends calls through the API of the embedded runtime.
        - name: INLAY_API_ENABLED
          value: "true"
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: 3000
          periodSeconds: 1
          timeoutSeconds: 5

apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
      annotations:
        dapr.io/enabled: "true"
        dapr.io/app-id: ${name}
        inlay.dev/runtime: embedded
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: application
        image: ${registry}/client-service:${tag}
        imagePullPolicy: ${pullPolicy}
        # Without this request, a restarting control plane could take all CPU time of a busy node.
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

# Generated from the chart order-demo. To update this file, run:
# ./mvnw -pl k8s/charts test -Dtest=OrderDemoChartTests -Dinlay.rewrite=true
apiVersion: v1
kind: ConfigMap
metadata:
  name: client-service
  labels:
    app: client-service
    app.kubernetes.io/name: client-service
    app.kubernetes.io/part-of: order-demo
data:
  resources.yaml: |
    # Sends calls to order-service through the sidecar of this pod.
    apiVersion: dapr.io/v1alpha1
    kind: HTTPEndpoint
    metadata:
      name: order-service
    spec:
      baseUrl: http://127.0.0.1:3500/v1.0/invoke/order-service/method
    ---
    apiVersion: dapr.io/v1alpha1
    kind: Component
    metadata:
      name: pubsub
    spec:
      type: pubsub.redis
      version: v1
      initTimeout: 1m
      metadata:
      - name: redisHost
        value: redis-master:6379
      - name: redisPassword
        envRef: REDIS_PASSWORD
---
# Sends an order to order-service every second.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: client-service
  labels:
    app: client-service
    app.kubernetes.io/name: client-service
    app.kubernetes.io/part-of: order-demo
spec:
  replicas: 1
  selector:
    matchLabels:
      app: client-service
  template:
    metadata:
      labels:
        app: client-service
        app.kubernetes.io/name: client-service
        app.kubernetes.io/part-of: order-demo
      annotations:
        dapr.io/enabled: "true"
        dapr.io/app-id: client-service
        dapr.io/config: traces
    spec:
      containers:
      - name: client-service
        image: ghcr.io/inlay/client-service:0.1.0-SNAPSHOT
        imagePullPolicy: Never
        ports:
        - name: http
          containerPort: 3000
        env:
        - name: APP_PORT
          value: "3000"
        # Every pod can reach this port, so Actuator serves only the probes.
        - name: MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE
          value: health
        - name: MANAGEMENT_ENDPOINTS_WEB_DISCOVERY_ENABLED
          value: "false"
        - name: MANAGEMENT_TRACING_EXPORT_ZIPKIN_ENDPOINT
          value: http://dapr-dashboard.dapr-system.svc.cluster.local:9411/api/v2/spans
        - name: MANAGEMENT_TRACING_SAMPLING_PROBABILITY
          value: "1.0"
        - name: INLAY_RESOURCES_PATHS
          value: /config/resources.yaml
        # The runtime writes its name resolution file to this folder.
        - name: HOME
          value: /tmp
        # The sidecar receives the calls from other applications.
        - name: INLAY_INVOKE_SERVE
          value: "false"
        - name: INLAY_STATE_EMBEDDED
          value: "false"
        # Moves clients with persistent connections to other pods before the shutdown.
        - name: INLAY_SHUTDOWN_DELAY
          value: 2s
        - name: REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              name: redis-generated
              key: token
        # On a busy node, the start takes minutes and a response seconds.
        startupProbe:
          httpGet:
            path: /actuator/health/liveness
            port: http
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 300
        readinessProbe:
          httpGet:
            path: /actuator/health/readiness
            port: http
          periodSeconds: 2
          timeoutSeconds: 5
        livenessProbe:
          httpGet:
            path: /actuator/health/liveness
            port: http
          timeoutSeconds: 5
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 50m
            memory: 256Mi
        securityContext:
          runAsNonRoot: true
          runAsUser: 10001
          runAsGroup: 10001
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        # SQLite and Netty extract native libraries to this folder.
        - name: tmp
          mountPath: /tmp
        - name: config
          mountPath: /config
          readOnly: true
      volumes:
      - name: tmp
        emptyDir: {}
      - name: config
        configMap:
          name: client-service

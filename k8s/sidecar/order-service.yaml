# Generated from the chart order-demo. To update this file, run:
# ./mvnw -pl k8s/charts test -Dtest=OrderDemoChartTests -Dinlay.rewrite=true
apiVersion: v1
kind: ConfigMap
metadata:
  name: order-service
  labels:
    app: order-service
    app.kubernetes.io/name: order-service
    app.kubernetes.io/part-of: order-demo
data:
  resources.yaml: |
    # The same Redis as the state store of the sidecar, so that orders are also available through its state API.
    apiVersion: dapr.io/v1alpha1
    kind: Component
    metadata:
      name: statestore
    spec:
      type: state.redis
      version: v1
      initTimeout: 1m
      metadata:
      - name: redisHost
        value: redis-master:6379
      - name: redisPassword
        envRef: REDIS_PASSWORD
      - name: outboxPublishPubsub
        value: pubsub
      - name: outboxPublishTopic
        value: orders.placed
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
apiVersion: v1
kind: Service
metadata:
  name: order-service
  labels:
    app: order-service
    app.kubernetes.io/name: order-service
    app.kubernetes.io/part-of: order-demo
spec:
  selector:
    app: order-service
  ports:
  - name: http
    port: 80
    targetPort: http
---
# Stores orders. Other applications call it through its sidecar.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: order-service
  labels:
    app: order-service
    app.kubernetes.io/name: order-service
    app.kubernetes.io/part-of: order-demo
spec:
  replicas: 1
  selector:
    matchLabels:
      app: order-service
  template:
    metadata:
      labels:
        app: order-service
        app.kubernetes.io/name: order-service
        app.kubernetes.io/part-of: order-demo
      annotations:
        dapr.io/enabled: "true"
        dapr.io/app-id: order-service
        dapr.io/app-port: "3000"
        dapr.io/config: traces
        # Other pods reach the methods of this application, health and metadata. The rest of the API stays in the pod.
        inlay.dev/enable-ingress: "true"
    spec:
      containers:
      - name: order-service
        image: ghcr.io/inlay/order-service:0.1.0-SNAPSHOT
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
        # The pods share their actors, jobs and workflows as a cluster in Redis.
        - name: INLAY_CLUSTER_STORE
          value: redis
        - name: INLAY_CLUSTER_METADATA_REDISHOST
          value: redis-master:6379
        - name: INLAY_CLUSTER_METADATA_REDISPASSWORD
          value: $(REDIS_PASSWORD)
        # The sidecar has the usual port.
        - name: INLAY_INTERNAL_GRPC_PORT
          value: "50003"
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
          name: order-service

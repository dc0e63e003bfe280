apiVersion: v1
kind: Service
metadata:
  name: redis-master
spec:
  selector:
    app: redis
  ports:
  - port: 6379
---
apiVersion: v1
kind: Service
metadata:
  name: redis-headless
spec:
  clusterIP: None
  selector:
    app: redis
  ports:
  - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis-master
spec:
  serviceName: redis-headless
  replicas: 1
  selector:
    matchLabels:
      app: redis
  template:
    metadata:
      labels:
        app: redis
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: redis
        image: ${image}
        imagePullPolicy: IfNotPresent
        command: [redis-server]
        args: ["--bind", "0.0.0.0", "--protected-mode", "no", "--save", ""]
        # Without this request, a restarting control plane could take all CPU time of a busy node.
        resources:
          requests:
            cpu: 50m
        ports:
        - containerPort: 6379
        readinessProbe:
          tcpSocket:
            port: 6379
          periodSeconds: 1

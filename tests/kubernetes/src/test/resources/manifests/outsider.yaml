apiVersion: v1
kind: Pod
metadata:
  name: outsider
  labels: {app: outsider}
spec:
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 0
  containers:
  - name: outsider
    image: ghcr.io/inlay/daprd:0.1.0-SNAPSHOT
    imagePullPolicy: Never
    command: [sleep, "3600"]
    volumeMounts:
    - {name: tmp, mountPath: /tmp}
  volumes:
  - {name: tmp, emptyDir: {}}

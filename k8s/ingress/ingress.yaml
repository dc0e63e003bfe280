# Generated from the chart order-demo. To update this file, run:
# ./mvnw -pl k8s/charts test -Dtest=OrderDemoChartTests -Dinlay.rewrite=true
# Exposes a part of the Dapr API of order-service: its methods, health and metadata. The pods serve no other part to
# other pods, because it gives access to the state store.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: order-service
  labels:
    app: order-service
    app.kubernetes.io/name: order-service
    app.kubernetes.io/part-of: order-demo
spec:
  rules:
  - http:
      paths:
      - path: /v1.0/invoke/order-service/method
        pathType: Prefix
        backend:
          service:
            # Created by the operator.
            name: order-service-dapr
            port:
              number: 80
      - path: /v1.0/healthz
        pathType: Prefix
        backend:
          service:
            # Created by the operator.
            name: order-service-dapr
            port:
              number: 80
      - path: /v1.0/metadata
        pathType: Prefix
        backend:
          service:
            # Created by the operator.
            name: order-service-dapr
            port:
              number: 80

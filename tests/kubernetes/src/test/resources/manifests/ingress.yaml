apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: nodeapp-dapr
spec:
  rules:
  - http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: nodeapp-dapr
            port:
              number: 80

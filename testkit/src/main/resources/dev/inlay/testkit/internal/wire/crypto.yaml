apiVersion: dapr.io/v1alpha1
kind: Component
metadata: {name: vault}
spec:
  type: crypto.dapr.jwks
  version: v1
  metadata:
    - name: jwks
      value: '{"keys":[{"kty":"oct","kid":"aes","k":"CLo9ATeqEK2C5pexty2shY-l9nP9w7CgvdK6ozII2mI"}]}'

{{- $traces := .Values.traces.endpoint -}}
{{- if and $traces (eq .Values.runtime "sidecar") -}}
# Used by pods with the annotation dapr.io/config: traces.
apiVersion: dapr.io/v1alpha1
kind: Configuration
metadata:
  name: traces
spec:
  {{- include "order-demo.metrics" . | nindent 2 }}
  tracing:
    samplingRate: "1"
    zipkin:
      endpointAddress: {{ $traces }}
{{- end }}

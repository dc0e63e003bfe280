# How instances behave: tracing, metrics, access control, pipelines, mTLS.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: configurations.dapr.io
  labels:
    app.kubernetes.io/part-of: dapr
spec:
  group: dapr.io
  scope: Namespaced
  names:
    kind: Configuration
    listKind: ConfigurationList
    plural: configurations
    singular: configuration
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              type: object
              properties:
                accessControl:
                  type: object
                  properties:
                    defaultAction:
                      type: string
                    policies:
                      type: array
                      items:
                        type: object
                        properties:
                          appId:
                            type: string
                          defaultAction:
                            type: string
                          namespace:
                            type: string
                          operations:
                            type: array
                            items:
                              type: object
                              properties:
                                action:
                                  type: string
                                httpVerb:
                                  type: array
                                  items:
                                    type: string
                                name:
                                  type: string
                              required:
                                - action
                                - name
                          trustDomain:
                            type: string
                        required:
                          - appId
                    trustDomain:
                      type: string
                api:
                  type: object
                  properties:
                    allowed:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          protocol:
                            type: string
                          version:
                            type: string
                        required:
                          - name
                          - version
                    denied:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          protocol:
                            type: string
                          version:
                            type: string
                        required:
                          - name
                          - version
                appHttpPipeline:
                  type: object
                  properties:
                    handlers:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          selector:
                            type: object
                            properties:
                              fields:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    field:
                                      type: string
                                    value:
                                      type: string
                                  required:
                                    - field
                                    - value
                            required:
                              - fields
                          type:
                            type: string
                        required:
                          - name
                          - type
                  required:
                    - handlers
                components:
                  type: object
                  properties:
                    deny:
                      type: array
                      items:
                        type: string
                features:
                  type: array
                  items:
                    type: object
                    properties:
                      enabled:
                        type: boolean
                      name:
                        type: string
                    required:
                      - enabled
                      - name
                httpPipeline:
                  type: object
                  properties:
                    handlers:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                          selector:
                            type: object
                            properties:
                              fields:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    field:
                                      type: string
                                    value:
                                      type: string
                                  required:
                                    - field
                                    - value
                            required:
                              - fields
                          type:
                            type: string
                        required:
                          - name
                          - type
                  required:
                    - handlers
                logging:
                  type: object
                  properties:
                    apiLogging:
                      type: object
                      properties:
                        enabled:
                          type: boolean
                        obfuscateURLs:
                          type: boolean
                        omitHealthChecks:
                          type: boolean
                metric:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                    http:
                      type: object
                      properties:
                        excludeVerbs:
                          type: boolean
                        increasedCardinality:
                          type: boolean
                        pathMatching:
                          type: array
                          items:
                            type: string
                    latencyDistributionBuckets:
                      type: array
                      items:
                        type: integer
                    workflow:
                      type: object
                      properties:
                        latencyDistributionBuckets:
                          type: array
                          items:
                            type: integer
                        latencyDistributionUnits:
                          type: string
                    recordErrorCodes:
                      type: boolean
                    rules:
                      type: array
                      items:
                        type: object
                        properties:
                          labels:
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                regex:
                                  type: object
                                  additionalProperties:
                                    type: string
                              required:
                                - name
                                - regex
                          name:
                            type: string
                        required:
                          - labels
                          - name
                  required:
                    - enabled
                  default:
                    enabled: true
                metrics:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                    http:
                      type: object
                      properties:
                        excludeVerbs:
                          type: boolean
                        increasedCardinality:
                          type: boolean
                        pathMatching:
                          type: array
                          items:
                            type: string
                    latencyDistributionBuckets:
                      type: array
                      items:
                        type: integer
                    workflow:
                      type: object
                      properties:
                        latencyDistributionBuckets:
                          type: array
                          items:
                            type: integer
                        latencyDistributionUnits:
                          type: string
                    recordErrorCodes:
                      type: boolean
                    rules:
                      type: array
                      items:
                        type: object
                        properties:
                          labels:
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                regex:
                                  type: object
                                  additionalProperties:
                                    type: string
                              required:
                                - name
                                - regex
                          name:
                            type: string
                        required:
                          - labels
                          - name
                  required:
                    - enabled
                  default:
                    enabled: true
                mtls:
                  type: object
                  properties:
                    allowedClockSkew:
                      type: string
                    controlPlaneTrustDomain:
                      type: string
                    enabled:
                      type: boolean
                    sentryAddress:
                      type: string
                    tokenValidators:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            enum:
                              - jwks
                          options:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                    workloadCertTTL:
                      type: string
                  required:
                    - controlPlaneTrustDomain
                    - enabled
                    - sentryAddress
                nameResolution:
                  type: object
                  properties:
                    component:
                      type: string
                    configuration:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    version:
                      type: string
                  required:
                    - component
                    - configuration
                    - version
                secrets:
                  type: object
                  properties:
                    scopes:
                      type: array
                      items:
                        type: object
                        properties:
                          allowedSecrets:
                            type: array
                            items:
                              type: string
                          defaultAccess:
                            type: string
                          deniedSecrets:
                            type: array
                            items:
                              type: string
                          storeName:
                            type: string
                        required:
                          - storeName
                  required:
                    - scopes
                tracing:
                  type: object
                  properties:
                    otel:
                      type: object
                      properties:
                        endpointAddress:
                          type: string
                        headers:
                          type: array
                          items:
                            type: object
                            properties:
                              envRef:
                                type: string
                              name:
                                type: string
                              secretKeyRef:
                                type: object
                                properties:
                                  key:
                                    type: string
                                  name:
                                    type: string
                                required:
                                  - name
                              value:
                                x-kubernetes-preserve-unknown-fields: true
                            required:
                              - name
                        isSecure:
                          type: boolean
                        protocol:
                          type: string
                        timeout:
                          type: string
                      required:
                        - endpointAddress
                        - isSecure
                        - protocol
                    samplingRate:
                      type: string
                    stdout:
                      type: boolean
                    zipkin:
                      type: object
                      properties:
                        endpointAddress:
                          type: string
                      required:
                        - endpointAddress
                  required:
                    - samplingRate
                wasm:
                  type: object
                  properties:
                    strictSandbox:
                      type: boolean
                workflow:
                  type: object
                  properties:
                    activityConcurrencyLimits:
                      type: array
                      items:
                        type: object
                        properties:
                          maxConcurrent:
                            type: integer
                          name:
                            type: string
                    globalMaxConcurrentActivityInvocations:
                      type: integer
                    globalMaxConcurrentWorkflowInvocations:
                      type: integer
                    maxConcurrentActivityInvocations:
                      type: integer
                    maxConcurrentWorkflowInvocations:
                      type: integer
                    stateRetentionPolicy:
                      type: object
                      properties:
                        anyTerminal:
                          type: string
                        completed:
                          type: string
                        failed:
                          type: string
                        terminated:
                          type: string
                    workflowConcurrencyLimits:
                      type: array
                      items:
                        type: object
                        properties:
                          maxConcurrent:
                            type: integer
                          name:
                            type: string
          description: 'How instances behave: tracing, metrics, access control, pipelines, mTLS.'

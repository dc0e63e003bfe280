# Who may start and manage an application's workflows.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: workflowaccesspolicies.dapr.io
  labels:
    app.kubernetes.io/part-of: dapr
spec:
  group: dapr.io
  scope: Namespaced
  names:
    kind: WorkflowAccessPolicy
    listKind: WorkflowAccessPolicyList
    plural: workflowaccesspolicies
    singular: workflowaccesspolicy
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
            scopes:
              type: array
              items:
                type: string
            spec:
              type: object
              properties:
                rules:
                  type: array
                  items:
                    type: object
                    properties:
                      activities:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            requires:
                              type: array
                              items:
                                type: object
                                properties:
                                  appID:
                                    type: string
                                  eventType:
                                    type: string
                                  name:
                                    type: string
                          required:
                            - name
                      callers:
                        type: array
                        items:
                          type: object
                          properties:
                            appID:
                              type: string
                          required:
                            - appID
                      workflows:
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                            operations:
                              type: array
                              items:
                                type: string
                            requires:
                              type: array
                              items:
                                type: object
                                properties:
                                  appID:
                                    type: string
                                  eventType:
                                    type: string
                                  name:
                                    type: string
                          required:
                            - name
                            - operations
                    required:
                      - callers
          description: Who may start and manage an application's workflows.

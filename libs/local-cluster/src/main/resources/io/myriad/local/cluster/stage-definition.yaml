# The kind Stage, with the fields that the simulated nodes implement. It has the name and the version of KWOK's own
# definition, which can therefore be applied over it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: stages.kwok.x-k8s.io
spec:
  group: kwok.x-k8s.io
  names: {kind: Stage, listKind: StageList, plural: stages, singular: stage}
  scope: Cluster
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Target, type: string, jsonPath: .spec.resourceRef.kind}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        description: One step in the simulated lifecycle of pods, nodes or other objects.
        type: object
        required: [spec]
        properties:
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
          spec:
            type: object
            required: [resourceRef]
            properties:
              resourceRef:
                description: The kind of the objects, and its API version.
                type: object
                required: [kind]
                properties:
                  apiGroup: {type: string, default: v1}
                  kind: &string {type: string}
              selector:
                description: The conditions that an object must meet. Without a selector the stage selects nothing.
                type: object
                properties:
                  matchLabels: &strings {type: object, additionalProperties: *string}
                  matchAnnotations: *strings
                  matchExpressions:
                    type: array
                    items:
                      type: object
                      properties:
                        key: *string
                        operator: &operator {type: string, enum: [In, NotIn, Exists, DoesNotExist]}
                        values: &values {type: array, items: *string}
                        jq: {type: object, properties: {key: *string, operator: *operator, values: *values}}
                        cel: &expression {type: object, properties: {expression: *string}}
              weight:
                description: The relative chance of this stage if several select an object.
                type: integer
                minimum: 0
              weightFrom: &from
                description: An expression that reads an object's own value.
                type: object
                properties: {expressionFrom: *string, jq: *expression, cel: *expression}
              delay:
                description: The time until the stage is played, at random between the duration and the jitter.
                type: object
                properties:
                  durationMilliseconds: &milliseconds {type: integer, format: int64, minimum: 0}
                  durationFrom: *from
                  jitterDurationMilliseconds: *milliseconds
                  jitterDurationFrom: *from
              immediateNextStage:
                description: Whether the stages are matched again even if this one did not change the object.
                type: boolean
              steps:
                description: The actions of the stage, in order.
                type: array
                items:
                  type: object
                  properties:
                    delete: &boolean {type: boolean}
                    event: &event {type: object, properties: {type: *string, reason: *string, message: *string}}
                    finalizers: &finalizers
                      type: object
                      properties:
                        add: &names {type: array, items: {type: object, properties: {value: *string}}}
                        remove: *names
                        empty: *boolean
                    patch: &patch
                      type: object
                      properties:
                        subresource: *string
                        root: *string
                        template: *string
                        type: {type: string, enum: [json, merge, strategic]}
                        impersonation: &user {type: object, required: [username], properties: {username: *string}}
                    apply:
                      type: object
                      properties:
                        subresource: *string
                        template: *string
                        type: {type: string, enum: [apply, merge, strategic]}
                        impersonation: *user
              next:
                description: The actions of a stage that has no steps.
                type: object
                properties:
                  delete: *boolean
                  event: *event
                  finalizers: *finalizers
                  patches: {type: array, items: *patch}
                  statusTemplate: *string
                  statusSubresource: *string
                  statusPatchAs: *user

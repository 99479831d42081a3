apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: reminders.office.example.com }
spec:
  group: office.example.com
  scope: Namespaced
  names: { kind: Reminder, plural: reminders }
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
        scale: { specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas }
      schema:
        openAPIV3Schema:
          type: object
          description: Sends a message on a schedule.
          required: [spec]
          properties:
            metadata: { type: object }
            spec:
              type: object
              required: [schedule]
              properties:
                schedule: { type: string, description: "Such as */5 * * * *. */ export const escaped = 1; /*" }
                replicas: { type: integer, default: 1, description: "@ts-expect-error" }
                policy: { type: string, enum: [Allow, 'For"bid'] }
                port: { x-kubernetes-int-or-string: true }
                note: { type: string, nullable: true }
                ports: { type: array, items: { x-kubernetes-int-or-string: true } }
                limits: { type: object, additionalProperties: { type: integer } }
                anything: { x-kubernetes-preserve-unknown-fields: true }
                "odd: name": { type: boolean }
                from: { type: object, properties: { host: { type: string, description: A repeated type. } } }
                to: { type: object, properties: { host: { type: string, description: A repeated type. } } }
                template:
                  type: object
                  properties:
                    metadata: { type: object, required: [name], properties: { name: { type: string } } }
                    spec: { type: string }
                values:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  properties: { debug: { type: boolean } }
                resource:
                  type: object
                  x-kubernetes-embedded-resource: true
                  x-kubernetes-preserve-unknown-fields: true
                selector:
                  type: object
                  properties:
                    matchLabels: { type: object, additionalProperties: { type: string } }
                    matchExpressions:
                      type: array
                      items:
                        type: object
                        required: [key, operator]
                        properties:
                          key: { type: string }
                          operator: { type: string }
                          values: { type: array, items: { type: string } }
            status:
              type: object
              default: {}
              properties: { replicas: { type: integer } }
    - name: v2beta1
      served: true
      storage: false
      schema:
        openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true }
    - name: v1alpha1
      served: false
      storage: false
      schema:
        openAPIV3Schema: { type: object }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: calendars.office.example.com }
spec:
  group: office.example.com
  scope: Cluster
  names: { kind: Calendar, plural: calendars }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: { type: object }

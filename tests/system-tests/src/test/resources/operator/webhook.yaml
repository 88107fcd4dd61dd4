apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: shop-operator}
webhooks:
  - name: shops.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig: {service: {name: shop-operator, namespace: shop-system, path: /default}}
    rules: [{apiGroups: [example.com], apiVersions: [v1], resources: [shops], operations: [CREATE, UPDATE]}]

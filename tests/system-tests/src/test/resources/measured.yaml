# Something for every metric of upstream's to count. PORT is replaced.
apiVersion: v1
kind: Service
metadata: {name: measured, namespace: default}
spec:
  selector: {app: web}
  ports: [{port: 80}]
  trafficDistribution: PreferSameZone
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: measured, namespace: default}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 4
  maxReplicas: 5
  metrics:
  - type: Resource
    resource: {name: cpu, target: {type: AverageValue, averageValue: "1"}}
---
apiVersion: v1
kind: Pod
metadata: {name: measured, namespace: default}
spec:
  containers: [{name: work, image: work, resources: {limits: {cpu: "1"}}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: measured, namespace: default}
spec:
  template:
    metadata: {annotations: {myriad.io/exit-code: "0"}}
    spec:
      restartPolicy: Never
      containers: [{name: work, image: work}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: failing, namespace: default}
spec:
  podFailurePolicy:
    rules:
    - action: FailJob
      onExitCodes: {operator: In, values: [3]}
  template:
    metadata: {annotations: {myriad.io/exit-code: "3"}}
    spec:
      restartPolicy: Never
      containers: [{name: work, image: work}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: measured}
spec:
  matchConstraints:
    resourceRules:
    - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}
    objectSelector: {matchLabels: {measured: "true"}}
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: measured}
spec: {policyName: measured, validationActions: [Audit]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: measured}
webhooks:
- name: measured.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  timeoutSeconds: 1
  clientConfig: {url: "https://127.0.0.1:PORT/"}
  objectSelector: {matchLabels: {measured: "true"}}
  rules:
  - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: measured}
rules: [{nonResourceURLs: [/metrics/resources], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: measured}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: measured}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:monitoring"}]

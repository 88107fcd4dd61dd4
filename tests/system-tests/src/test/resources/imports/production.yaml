# A partial dump with everything that could lead a copy to the original's machines, or make its pods change.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Node
  metadata: {name: a, uid: node-a, labels: {topology.kubernetes.io/zone: eu-1a, eks.amazonaws.com/nodegroup: old}}
  status:
    capacity: {cpu: 4, memory: 16Gi, pods: 110}
    addresses: [{type: InternalIP, address: 192.0.2.1}, {type: InternalDNS, address: a.example.com}]
    daemonEndpoints: {kubeletEndpoint: {Port: 10250}}
    nodeInfo: {containerRuntimeVersion: "containerd://1.7.0", kubeletVersion: v1.30.0}
    conditions: &ready [{type: Ready, status: "True"}]
- apiVersion: v1
  kind: Node
  metadata: {name: b, labels: {topology.kubernetes.io/zone: eu-1a, eks.amazonaws.com/nodegroup: new}}
  status: {capacity: {cpu: 2, memory: 16Gi, pods: 110}, conditions: *ready}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: shop}
  spec:
    minReadySeconds: 600
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        containers: &containers
        - name: app
          image: app
          command: [sh, -c, "echo started; sleep 5; exit 1"]
          env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: database, key: password}}}]
          livenessProbe: {exec: {command: ["false"]}}
          ports: [{containerPort: 443}]
          resources: {requests: {cpu: 1}}
- apiVersion: v1
  kind: Pod
  metadata:
    name: web-abc-1
    namespace: shop
    uid: pod-web
    labels: {app: web, pod-template-hash: abc}
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-abc, uid: set-web, controller: true}]
  spec: {nodeName: a, containers: *containers}
  status: &running
    phase: Running
    startTime: "2025-01-01T00:00:00Z"
    podIP: 192.0.2.10
    podIPs: [{ip: 192.0.2.10}]
    conditions: *ready
    containerStatuses: [{name: app, ready: true, restartCount: 0, state: {running: {startedAt: "2025-01-01T00:00:00Z"}}}]
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: shop, uid: set-db}
  spec:
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: *containers}}
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: Pod
  metadata:
    name: db-0
    namespace: shop
    uid: pod-db
    labels: {app: db, controller-revision-hash: db-xyz, statefulset.kubernetes.io/pod-name: db-0}
    ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, uid: set-db, controller: true}]
  spec: {nodeName: a, containers: *containers, volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]}
  status: *running
- apiVersion: batch/v1
  kind: Job
  metadata: {name: report, namespace: shop, uid: job-report}
  spec:
    activeDeadlineSeconds: 60
    manualSelector: true
    selector: {matchLabels: {app: report}}
    template: {metadata: {labels: {app: report}}, spec: {restartPolicy: Never, containers: *containers}}
  status: {active: 1, startTime: "2025-01-01T00:00:00Z"}
- apiVersion: v1
  kind: Pod
  metadata:
    name: report-1
    namespace: shop
    uid: pod-report
    labels: {app: report}
    finalizers: [batch.kubernetes.io/job-tracking]
    ownerReferences: [{apiVersion: batch/v1, kind: Job, name: report, uid: job-report, controller: true}]
  spec: {nodeName: a, restartPolicy: Never, activeDeadlineSeconds: 60, containers: *containers}
  status: *running
- apiVersion: v1
  kind: Pod
  metadata:
    name: orders-0
    namespace: shop
    uid: pod-orders
    ownerReferences: [{apiVersion: example.com/v2, kind: Queue, name: orders, uid: queue-orders, controller: true}]
  spec: {nodeName: a, containers: *containers}
  status: *running
- {apiVersion: example.com/v2, kind: Queue, metadata: {name: orders, namespace: shop, uid: queue-orders}, spec: {size: 1}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: queues.example.com}
  spec:
    group: example.com
    scope: Namespaced
    names: {kind: Queue, plural: queues}
    conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: {url: "https://192.0.2.20"}}}
    versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
    - {name: v2, served: true, storage: false, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: nightly, namespace: shop, creationTimestamp: "2025-01-01T00:00:00Z"}
  spec: {schedule: "0 0 * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}}}
- apiVersion: autoscaling/v1
  kind: HorizontalPodAutoscaler
  metadata: {name: db, namespace: shop}
  spec: {minReplicas: 2, maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: gp3}, provisioner: ebs.csi.aws.com}
- apiVersion: v1
  kind: Secret
  metadata: {name: database, namespace: shop, annotations: {kubectl.kubernetes.io/last-applied-configuration: confidential}}
  stringData: {password: confidential}
- apiVersion: v1
  kind: Service
  metadata: {name: web, namespace: shop}
  spec: {type: NodePort, selector: {app: web}, clusterIP: 192.0.2.30, clusterIPs: [192.0.2.30], ports: [{port: 443, nodePort: 30443}]}
- {apiVersion: v1, kind: Service, metadata: {name: legacy, namespace: shop}, spec: {clusterIP: None, ports: [{port: 443}]}}
- apiVersion: v1
  kind: Endpoints
  metadata: {name: legacy, namespace: shop}
  subsets: [{addresses: [{ip: 192.0.2.40}], ports: [{port: 443}]}]
- apiVersion: apiregistration.k8s.io/v1
  kind: APIService
  metadata: {name: v1.legacy.example.com}
  spec: {group: legacy.example.com, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: shop, name: legacy}}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: {name: policy}
  webhooks:
  - name: policy.example.com
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {url: "https://policy.example.com"}
    rules: [{apiGroups: ["*"], apiVersions: ["*"], resources: ["*"], operations: ["*"]}]

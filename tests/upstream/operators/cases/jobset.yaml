apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: training}
spec:
  suspend: true
  replicatedJobs:
    - name: workers
      template:
        spec:
          template:
            spec:
              terminationGracePeriodSeconds: 1
              containers: [{name: worker, image: busybox, command: [sleep, "3600"]}]
---
apiVersion: jobset.x-k8s.io/v1alpha2
kind: JobSet
metadata: {name: training}
spec:
  suspend: false
  replicatedJobs:
    - name: workers
      template:
        spec:
          template:
            spec:
              terminationGracePeriodSeconds: 1
              containers: [{name: worker, image: busybox, command: [sleep, "3600"]}]

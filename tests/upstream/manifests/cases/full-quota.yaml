# Room for the two replicas, but not for a third pod.
apiVersion: v1
kind: ResourceQuota
metadata: {name: compute, namespace: default}
spec:
  hard: {limits.cpu: "1", limits.memory: 4Gi}

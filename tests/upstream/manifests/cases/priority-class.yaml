apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: critical-infrastructure}
value: 1000

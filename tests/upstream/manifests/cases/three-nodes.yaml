apiVersion: config.myriad.io/v1alpha1
kind: NodePools
pools:
- {name: workers, count: 3}

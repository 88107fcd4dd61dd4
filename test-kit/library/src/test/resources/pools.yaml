apiVersion: config.myriad.io/v1alpha1
kind: NodePools
pools:
- {name: gpu, count: 1, resources: {nvidia.com/gpu: 8}, taints: ["gpu:NoSchedule"]}

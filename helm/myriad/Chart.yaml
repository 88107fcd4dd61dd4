apiVersion: v2
name: myriad
description: A Kubernetes control plane for ten thousand nodes, as a tenant of another cluster
type: application
# The build copies both versions from pom.xml.
version: 0.6.0
appVersion: 0.6.0
keywords: [kubernetes, control-plane, simulation, etcd]

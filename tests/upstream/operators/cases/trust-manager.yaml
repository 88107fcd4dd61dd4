apiVersion: trust.cert-manager.io/v1alpha1
kind: Bundle
metadata: {name: authorities}
spec:
  sources: [{inLine: "{{FIRST}}"}]
  target:
    configMap: {key: roots.pem}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}
---
apiVersion: trust.cert-manager.io/v1alpha1
kind: Bundle
metadata: {name: authorities}
spec:
  sources: [{inLine: "{{SECOND}}"}]
  target:
    configMap: {key: roots.pem}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}

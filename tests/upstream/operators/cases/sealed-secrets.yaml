apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: login, annotations: {sealedsecrets.bitnami.com/cluster-wide: "true"}}
spec: {encryptedData: {password: "{{FIRST}}"}}
---
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: login, annotations: {sealedsecrets.bitnami.com/cluster-wide: "true"}}
spec: {encryptedData: {password: "{{SECOND}}"}}

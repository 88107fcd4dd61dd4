apiVersion: example.com/v1
kind: Shop
metadata: {name: books}
spec: {replicas: 1, motto: read}
---
apiVersion: example.com/v1
kind: Shop
metadata: {name: books}
spec: {replicas: 2, motto: read more}

apiVersion: example.com/v1
kind: Shop
metadata: {name: books}
spec: {image: "shop:1", replicas: 1}
---
apiVersion: example.com/v1
kind: Shop
metadata: {name: books}
spec: {image: "shop:2", replicas: 2}

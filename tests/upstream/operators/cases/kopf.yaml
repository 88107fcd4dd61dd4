apiVersion: kopf.dev/v1
kind: KopfExample
metadata: {name: sleeper}
spec: {duration: 3600, field: first}
---
apiVersion: kopf.dev/v1
kind: KopfExample
metadata: {name: sleeper}
spec: {duration: 3600, field: second}

apiVersion: reports.example.com/v1
kind: Widget
metadata: {name: one}
spec: {podLabels: {name: tracing}}
---
apiVersion: reports.example.com/v1
kind: Widget
metadata: {name: one}
spec: {podLabels: {name: tracing, app.kubernetes.io/name: tracing}}

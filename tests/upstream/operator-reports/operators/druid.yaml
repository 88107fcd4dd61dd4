apiVersion: reports.example.com/v1
kind: Widget
metadata: {name: one}
spec: {roles: [broker, router]}
---
apiVersion: reports.example.com/v1
kind: Widget
metadata: {name: one}
spec: {roles: [broker]}

apiVersion: reports.example.com/v1
kind: Widget
metadata: {name: one}
spec: {external: true}
---
apiVersion: reports.example.com/v1
kind: Widget
metadata: {name: one}
spec: {external: false}

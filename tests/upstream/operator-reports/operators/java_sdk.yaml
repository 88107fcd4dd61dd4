apiVersion: reports.example.com/v1
kind: Widget
metadata: {name: one, namespace: jobs}
spec: {size: 1}

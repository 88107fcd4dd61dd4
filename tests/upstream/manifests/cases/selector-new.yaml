apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  selector:
    matchLabels: {app: orders}
  template:
    metadata:
      labels: {app: orders-api}
    spec:
      containers:
      - {name: orders, image: "example.com/orders:1"}

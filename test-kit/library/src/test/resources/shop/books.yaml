# Sorts before its definition.
apiVersion: example.com/v1
kind: Shop
metadata: {name: books}

"""Derives the schema tables of api-machinery from the Go modules of a Kubernetes release."""

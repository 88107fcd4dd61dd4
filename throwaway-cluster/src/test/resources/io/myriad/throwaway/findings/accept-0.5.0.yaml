# A file in the format of version 0.5.0, whose meaning must not change.
apiVersion: config.myriad.io/v1alpha1
kind: AcceptedFindings
findings:
- code: refused
  object: Deployment shop/web
  reason: The release notes ask to delete it first.
- code: pending
  object: Job migrate
- code: controllers
- code: controllers
  object: Application *
- code: controllers
  object: Application

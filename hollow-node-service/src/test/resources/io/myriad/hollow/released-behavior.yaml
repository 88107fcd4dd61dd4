# Rules that version 0.1 accepted and that clusters may have stored. They must keep loading.
apiVersion: config.myriad.io/v1alpha1
kind: Behavior
rules:
- {ownerKinds: [Deployment, job], namespaces: ["sh*"], images: [app], behavior: {fail: oom}}
- {namespaces: [Shop], behavior: {run-seconds: 30}}
- {ownerKinds: [batch/Job], labelSelector: {matchLabels: {app: web}}, behavior: {exit-code: 3}}

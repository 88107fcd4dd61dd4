apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: mirror}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: mirror}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {MODE: "{{ .Values.mode }}-{{ .Values.level }}-{{ .Release.Name }}"}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {password: sesame}
---
apiVersion: batch/v1
kind: Job
metadata: {generateName: uninstall-, annotations: {helm.sh/hook: pre-delete}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: mirror}]}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mirror}
spec:
  selector: {matchLabels: {app: mirror}}
  template:
    metadata: {labels: {app: mirror}}
    spec:
      serviceAccountName: mirror
      containers:
        - name: manager
          image: mirror
          command: [python3, -u, /app/main.py]
          args: ["--mode=$(MIRROR_MODE)", "--listen=:80"]
          envFrom: [{prefix: MIRROR_, configMapRef: {name: settings}}]
          env: [{name: CLOUD_TOKEN, valueFrom: {secretKeyRef: {name: cloud, key: token}}}]
          volumeMounts:
            - {name: settings, mountPath: /mirror-mode, subPath: MODE}
            - {name: login, mountPath: /etc/mirror/login}
            - {name: scratch, mountPath: /tmp}
            - {name: login, mountPath: /tmp/mirror/login}
            - {name: logs, mountPath: /logs}
      volumes:
        - {name: settings, configMap: {name: settings}}
        - {name: login, secret: {secretName: login}}
        - {name: scratch, emptyDir: {}}
        - {name: logs, hostPath: {path: /var/log}}

# Pods for the differential test against a real kubelet. README.md describes the format.

# --- Admission ---

too-much-cpu:
  containers: [{sh: sleep 900, resources: {requests: {cpu: 5000}}}]
too-much-memory:
  containers: [{sh: sleep 900, resources: {requests: {memory: 100Ti}}}]
too-much-ephemeral-storage:
  containers: [{sh: sleep 900, resources: {requests: {ephemeral-storage: 100Pi}}}]
too-much-cpu-for-init:
  initContainers: [{sh: sleep 6, resources: {requests: {cpu: 5000}}}]
  containers: [{sh: sleep 900}]
too-much-cpu-for-pod:
  resources: {requests: {cpu: 5000}}
  containers: [{sh: sleep 900}]
huge-limit-fits:
  containers: [{sh: sleep 900, resources: {requests: {cpu: 10m}, limits: {cpu: 100}}}]
absent-gpu:
  containers: [{sh: sleep 900, resources: {limits: {nvidia.com/gpu: 1}}}]
gpu-of-node-with-none-left:
  capacity: {example.com/gpu: 0}
  containers: [{sh: sleep 900, resources: {limits: {example.com/gpu: 1}}}]
absent-huge-pages:
  containers: [{sh: sleep 900, resources: {limits: {hugepages-1Gi: 1Gi, memory: 64Mi}}}]
extended-resource-fits:
  capacity: {example.com/widget: 1}
  containers: [{sh: sleep 900, resources: {limits: {example.com/widget: 1}}}]
extended-resource-exceeded:
  capacity: {example.com/gadget: 1}
  containers: [{sh: sleep 900, resources: {limits: {example.com/gadget: 2}}}]
extended-resource-in-use:
  capacity: {example.com/dongle: 1}
  neighbor: {containers: [{sh: sleep 900, resources: {limits: {example.com/dongle: 1}}}]}
  containers: [{sh: sleep 900, resources: {limits: {example.com/dongle: 1}}}]
selector-matches:
  nodeSelector: {kubernetes.io/os: linux}
  containers: [{sh: sleep 900}]
selector-does-not-match:
  nodeSelector: {disk: none}
  containers: [{sh: sleep 900}]
affinity-does-not-match:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}]}]
  containers: [{sh: sleep 900}]
os-linux:
  os: {name: linux}
  containers: [{sh: sleep 900}]
os-windows:
  os: {name: windows}
  containers: [{sh: sleep 900}]
os-label-windows:
  labels: {kubernetes.io/os: windows}
  containers: [{sh: sleep 900}]
host-port-in-use:
  neighbor: {containers: [{sh: sleep 900, ports: [{containerPort: 80, hostPort: 26480, hostIP: 127.0.0.1}]}]}
  containers: [{sh: sleep 900, ports: [{containerPort: 80, hostPort: 26480, hostIP: 127.0.0.1}]}]
host-port-of-other-protocol:
  neighbor: {containers: [{sh: sleep 900, ports: [{containerPort: 80, hostPort: 26481, hostIP: 127.0.0.1}]}]}
  containers: [{sh: sleep 900, ports: [{containerPort: 80, hostPort: 26481, hostIP: 127.0.0.1, protocol: UDP}]}]
safe-sysctl:
  securityContext: {sysctls: [{name: kernel.shm_rmid_forced, value: "1"}]}
  containers: [{sh: sleep 900}]
unsafe-sysctl:
  securityContext: {sysctls: [{name: kernel.msgmax, value: "65536"}]}
  containers: [{sh: sleep 900}]
no-free-address:
  addresses: 1
  neighbor: {containers: [{sh: sleep 900}]}
  containers: [{sh: sleep 900}]

# --- Volumes, configuration and images ---

unbound-claim:
  objects:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: unbound}
      spec: {storageClassName: absent, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  volumes: [{name: data, persistentVolumeClaim: {claimName: unbound}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
missing-config-map-volume:
  volumes: [{name: config, configMap: {name: absent}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: config, mountPath: /config}]}]
missing-optional-volume:
  volumes: [{name: config, secret: {secretName: absent, optional: true}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: config, mountPath: /config}]}]
missing-secret-variable:
  containers: [{sh: sleep 900, env: [{name: KEY, valueFrom: {secretKeyRef: {name: absent, key: key}}}]}]
non-root-as-user-0:
  containers: [{sh: sleep 900, securityContext: {runAsNonRoot: true, runAsUser: 0}}]
non-root-pod-as-user-0:
  securityContext: {runAsNonRoot: true, runAsUser: 0}
  initContainers: [{sh: sleep 6}]
  containers: [{sh: sleep 900}]
non-root-as-user-1000:
  restartPolicy: Never
  securityContext: {runAsNonRoot: true, runAsUser: 1000}
  containers: [{sh: 'sleep 6; test "$(id -u)" = 1000'}]
never-pull-absent-image:
  containers: [{sh: sleep 900, image: "absent:1", imagePullPolicy: Never}]
never-pull-beside-running:
  annotations: {myriad.io/fail: image-pull, myriad.io/container: main2}
  containers: [{sh: sleep 900}, {sh: sleep 900, image: "absent:1", imagePullPolicy: Never}]
invalid-image-name:
  containers: [{sh: sleep 900, image: "Not:Valid:Name"}]

# --- Exit codes ---

exit-0:
  restartPolicy: Never
  containers: [{sh: sleep 6}]
exit-3:
  restartPolicy: Never
  containers: [{sh: sleep 6; exit 3}]
exit-at-once:
  restartPolicy: Never
  containers: [{command: ["false"]}]
exit-300:
  restartPolicy: Never
  containers: [{sh: sleep 6; exit 300}]
exit-per-container:
  restartPolicy: Never
  seconds: 20
  containers: [{sh: sleep 6; true}, {sh: sleep 12; exit 42}]
exit-per-container-at-once:
  restartPolicy: Never
  containers: [{command: ["true"]}, {sh: exit 42}]
one-container-ends:
  restartPolicy: Never
  containers: [{command: [sleep, "6"]}, {command: [sleep, "3600"]}]
one-container-fails:
  restartPolicy: Never
  containers: [{sh: sleep 6; exit 1}, {command: [sleep, "3600"]}]
arguments-only:
  restartPolicy: Never
  containers: [{args: [sh, -c, sleep 6; exit 9]}]
write-to-empty-dir:
  restartPolicy: Never
  volumes: [{name: scratch, emptyDir: {}}]
  containers: [{sh: sleep 6; hostname > /scratch/f; exit 5, volumeMounts: [{name: scratch, mountPath: /scratch}]}]
hostname-variable:
  restartPolicy: Never
  containers: [{sh: sleep 6; echo $HOSTNAME; exit 1}]
random-exit-code:
  restartPolicy: Never
  containers: [{sh: sleep 6; exit $((RANDOM % 1 + 2))}]
exit-code-from-variable:
  restartPolicy: Never
  containers: [{sh: sleep 6; exit $CODE, env: [{name: CODE, value: "17"}]}]
exit-code-from-config-map:
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: code}, data: {CODE: "18"}}]
  containers: [{sh: sleep 6; exit $CODE, envFrom: [{configMapRef: {name: code}}]}]
errexit:
  restartPolicy: Never
  containers: [{sh: set -e; sleep 6; cat /absent; sleep 900}]
program-not-found:
  restartPolicy: Never
  containers: [{sh: sleep 6; absent-program}]
syntax-error:
  restartPolicy: Never
  containers: [{sh: if true; then}]
exit-trap:
  restartPolicy: Never
  containers: [{sh: trap "exit 6" EXIT; sleep 6}]
timeout-ends-sleep:
  restartPolicy: Never
  containers: [{sh: "timeout 6 sleep 900; exit $?"}]
kill-background-job:
  restartPolicy: Never
  containers: [{sh: sleep 900 & sleep 6; kill $!; wait $!}]
standard-files:
  restartPolicy: Never
  containers:
    - sh: >-
        sleep 6; grep -q localhost /etc/hosts && grep -q nameserver /etc/resolv.conf && test -n "$KUBERNETES_SERVICE_HOST" &&
        test -s /var/run/secrets/kubernetes.io/serviceaccount/token && test "$(whoami)" = root && exit 11
files-and-tools:
  restartPolicy: Never
  containers:
    - sh: >-
        sleep 6; cd /tmp; echo MTIK | base64 -d > f; tar cf a.tar f; rm f; tar xf a.tar; ls -l f | grep -q '^-rw' && exit $(cat f)

# --- Termination messages ---

message:
  restartPolicy: Never
  containers: [{sh: sleep 6; echo x > /dev/termination-log; exit 3}]
message-on-success:
  restartPolicy: Never
  containers: [{sh: sleep 6; printf done > /dev/termination-log}]
message-at-other-path:
  restartPolicy: Never
  containers: [{sh: sleep 6; echo elsewhere > /tmp/result; exit 1, terminationMessagePath: /tmp/result}]
message-from-logs:
  restartPolicy: Never
  containers: [{sh: echo one; sleep 6; echo two; exit 2, terminationMessagePolicy: FallbackToLogsOnError}]
no-message-from-logs-on-success:
  restartPolicy: Never
  containers: [{sh: echo one; sleep 6, terminationMessagePolicy: FallbackToLogsOnError}]
message-wins-over-logs:
  restartPolicy: Never
  containers:
    - {sh: echo log; sleep 6; echo file > /dev/termination-log; exit 2, terminationMessagePolicy: FallbackToLogsOnError}

# --- Idling and standard input ---

idle-tail:
  restartPolicy: Never
  containers: [{command: [tail, -f, /dev/null]}]
idle-wait:
  restartPolicy: Never
  containers: [{sh: sleep 86400 & wait}]
idle-wget-loop:
  restartPolicy: Never
  containers: [{sh: "while true; do wget -q -O- http://127.0.0.1:1/; sleep 5; done"}]
idle-sleep-loop:
  restartPolicy: Never
  containers: [{sh: "while :; do date; sleep 5; done"}]
idle-longest-sleep:
  containers: [{command: [sleep, "2147483647"]}]
idle-sleep-infinity:
  restartPolicy: Never
  containers: [{command: [sleep, infinity]}]
idle-sleep-days:
  restartPolicy: Never
  containers: [{command: [sleep, 365d]}]
idle-server:
  restartPolicy: Never
  containers: [{command: [httpd, -f, -p, "8080"]}]
shell-with-terminal:
  restartPolicy: Never
  containers: [{command: [sh], stdin: true, tty: true}]
shell-without-stdin:
  restartPolicy: Never
  containers: [{command: [sh]}]
cat-with-stdin:
  restartPolicy: Never
  containers: [{command: [cat], stdin: true}]
cat-without-stdin:
  restartPolicy: Never
  containers: [{command: [cat]}]
script-from-stdin:
  restartPolicy: Never
  seconds: 20
  containers: [{command: [sh], stdin: true, stdinOnce: true}]
  actions: [{at: 6, attach: "sleep 3; exit 4\n"}]

# --- Restart policies and rules ---

always-restarts-success:
  seconds: 17
  containers: [{sh: sleep 10}]
always-restarts-failure:
  seconds: 17
  containers: [{sh: sleep 10; exit 1}]
crash-loop:
  seconds: 47
  containers: [{sh: sleep 8; exit 1}]
on-failure-success:
  restartPolicy: OnFailure
  containers: [{sh: sleep 6}]
on-failure-restarts:
  restartPolicy: OnFailure
  seconds: 17
  containers: [{sh: sleep 10; exit 2}]
on-failure-second-run-succeeds:
  restartPolicy: OnFailure
  seconds: 24
  volumes: [{name: state, emptyDir: {}}]
  containers:
    - {sh: sleep 6; test -f /state/ran && exit 0; touch /state/ran; exit 1, volumeMounts: [{name: state, mountPath: /state}]}
only-the-failed-container-restarts:
  seconds: 17
  containers: [{sh: sleep 900}, {sh: sleep 10; exit 1}]
container-never-in-always-pod:
  containers: [{sh: sleep 6; exit 1, restartPolicy: Never}]
container-never-beside-running:
  containers: [{sh: sleep 6; exit 1, restartPolicy: Never}, {sh: sleep 900}]
container-on-failure-in-never-pod:
  restartPolicy: Never
  seconds: 17
  containers: [{sh: sleep 10; exit 1, restartPolicy: OnFailure}]
container-always-in-never-pod:
  restartPolicy: Never
  seconds: 17
  containers: [{sh: sleep 10, restartPolicy: Always}]
rule-matches:
  restartPolicy: Never
  seconds: 17
  containers:
    - sh: sleep 10; exit 42
      restartPolicy: Never
      restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]
rule-does-not-match:
  restartPolicy: Never
  containers:
    - sh: sleep 6; exit 41
      restartPolicy: Never
      restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [42]}}]
rule-not-in:
  restartPolicy: Never
  seconds: 17
  containers:
    - sh: sleep 10; exit 1
      restartPolicy: Never
      restartPolicyRules: [{action: Restart, exitCodes: {operator: NotIn, values: [0, 42]}}]
rule-restarts-all-containers:
  restartPolicy: Never
  seconds: 28
  containers:
    - sh: sleep 900
    - sh: sleep 16; exit 88
      restartPolicy: Never
      restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [88]}}]

# --- Init containers and sidecars ---

init-succeeds:
  initContainers: [{sh: sleep 6}]
  containers: [{sh: sleep 900}]
init-in-order:
  seconds: 22
  initContainers: [{sh: sleep 6}, {sh: sleep 6}]
  containers: [{sh: sleep 900}]
init-waits:
  initContainers: [{command: [sleep, "600"]}]
  containers: [{sh: sleep 900}]
init-fails:
  restartPolicy: Never
  initContainers: [{sh: sleep 6; exit 7}]
  containers: [{sh: sleep 900}]
init-fails-at-once:
  restartPolicy: Never
  initContainers: [{sh: exit 7}]
  containers: [{sh: sleep 900}]
second-init-fails:
  restartPolicy: Never
  seconds: 22
  initContainers: [{sh: sleep 6}, {sh: sleep 6; echo no > /dev/termination-log; exit 7}]
  containers: [{sh: sleep 900}]
init-restarts:
  seconds: 17
  initContainers: [{sh: sleep 10; exit 7}]
  containers: [{sh: sleep 900}]
init-crash-loop:
  restartPolicy: OnFailure
  seconds: 47
  initContainers: [{sh: sleep 8; exit 7}]
  containers: [{sh: sleep 900}]
init-never-in-always-pod:
  initContainers: [{sh: sleep 6; exit 7, restartPolicy: Never}]
  containers: [{sh: sleep 900}]
init-passes-a-file:
  restartPolicy: Never
  seconds: 22
  volumes: [{name: shared, emptyDir: {}}]
  initContainers: [{sh: sleep 6; echo 21 > /shared/code, volumeMounts: [{name: shared, mountPath: /shared}]}]
  containers: [{sh: sleep 6; exit $(cat /shared/code), volumeMounts: [{name: shared, mountPath: /shared}]}]
sidecar-runs:
  initContainers: [{sh: sleep 900, restartPolicy: Always}]
  containers: [{sh: sleep 900}]
sidecar-is-killed-after-job:
  restartPolicy: Never
  terminationGracePeriodSeconds: 6
  seconds: 24
  initContainers: [{sh: sleep 900, restartPolicy: Always}]
  containers: [{sh: sleep 6}]
sidecar-stops-after-failed-job:
  restartPolicy: Never
  seconds: 24
  initContainers: [{sh: trap "sleep 6; exit 0" TERM; sleep 900 & wait, restartPolicy: Always}]
  containers: [{sh: sleep 6; exit 1}]
sidecar-restarts-in-never-pod:
  restartPolicy: Never
  seconds: 18
  initContainers: [{sh: sleep 12; exit 1, restartPolicy: Always}]
  containers: [{sh: sleep 900}]
sidecar-startup-probe-delays-pod:
  seconds: 20
  initContainers:
    - sh: sleep 900
      restartPolicy: Always
      startupProbe: {exec: {command: ["true"]}, initialDelaySeconds: 8, periodSeconds: 2, timeoutSeconds: 9}
  containers: [{sh: sleep 900}]
sidecar-not-ready:
  initContainers: [{sh: sleep 900, restartPolicy: Always, readinessProbe: {exec: {command: ["false"]}, periodSeconds: 3, timeoutSeconds: 9}}]
  containers: [{sh: sleep 900}]
sidecar-stops-last:
  seconds: 28
  initContainers: [{sh: trap "sleep 6; exit 2" TERM; sleep 900 & wait, restartPolicy: Always}]
  containers: [{sh: trap "sleep 6; exit 0" TERM; sleep 900 & wait}]
  actions: [{at: 7, delete: 30}]

# --- Ephemeral containers ---

ephemeral-runs:
  containers: [{sh: sleep 900}]
  actions: [{at: 6, debug: {sh: sleep 900}}]
ephemeral-ends:
  seconds: 22
  containers: [{sh: sleep 900}]
  actions: [{at: 6, debug: {sh: sleep 6}}]
ephemeral-fails:
  seconds: 22
  containers: [{sh: sleep 900}]
  actions: [{at: 6, debug: {sh: sleep 6; exit 5}}]

# --- Termination ---

delete-kills-after-grace-period:
  seconds: 22
  containers: [{command: [sleep, "900"]}]
  actions: [{at: 6, delete: 6}]
delete-waits-for-grace-period:
  seconds: 20
  containers: [{command: [sleep, "900"]}]
  actions: [{at: 6, delete: 60}]
delete-shortens-grace-period:
  seconds: 26
  containers: [{command: [sleep, "900"]}]
  actions: [{at: 6, delete: 300}, {at: 12, delete: 3}]
delete-with-trap-0:
  containers: [{sh: trap "exit 0" TERM; sleep 900 & wait}]
  actions: [{at: 6, delete: 60}]
delete-with-trap-143:
  restartPolicy: Never
  containers: [{sh: trap "exit 143" TERM; while true; do sleep 1; done}]
  actions: [{at: 6, delete: 60}]
delete-with-slow-trap:
  seconds: 22
  containers: [{sh: trap "sleep 6; echo bye > /dev/termination-log; exit 1" TERM; sleep 900 & wait}]
  actions: [{at: 6, delete: 60}]
delete-with-trap-behind-sleep:
  seconds: 22
  containers: [{sh: trap "exit 0" TERM; sleep 900; true}]
  actions: [{at: 6, delete: 6}]
delete-with-shared-processes:
  shareProcessNamespace: true
  containers: [{command: [sleep, "900"]}]
  actions: [{at: 6, delete: 60}]
delete-while-command-ends:
  restartPolicy: Never
  seconds: 22
  containers: [{command: [sleep, "13"]}]
  actions: [{at: 6, delete: 60}]
delete-two-containers:
  seconds: 22
  containers: [{sh: trap "exit 0" TERM; sleep 900 & wait}, {command: [sleep, "900"]}]
  actions: [{at: 6, delete: 6}]
delete-during-init:
  seconds: 22
  initContainers: [{command: [sleep, "900"]}]
  containers: [{sh: sleep 900}]
  actions: [{at: 6, delete: 6}]
delete-before-start:
  seconds: 24
  containers: [{sh: sleep 900, securityContext: {runAsNonRoot: true, runAsUser: 0}}]
  actions: [{at: 12, delete: 30}]
evict:
  restartPolicy: Never
  terminationGracePeriodSeconds: 6
  seconds: 22
  containers: [{command: [sleep, "900"]}]
  actions: [{at: 6, evict: true}]
evict-with-trap:
  restartPolicy: Never
  containers: [{sh: trap "exit 0" TERM; sleep 900 & wait}]
  actions: [{at: 6, evict: true}]
deadline:
  restartPolicy: Never
  activeDeadlineSeconds: 10
  terminationGracePeriodSeconds: 8
  seconds: 28
  containers: [{command: [sleep, "900"]}]
deadline-with-trap:
  activeDeadlineSeconds: 10
  seconds: 20
  containers: [{sh: trap "exit 0" TERM; sleep 900 & wait}]
pre-stop-sleep:
  seconds: 28
  containers: [{sh: trap "exit 0" TERM; sleep 900 & wait, lifecycle: {preStop: {sleep: {seconds: 10}}}}]
  actions: [{at: 6, delete: 60}]
pre-stop-still-sleeping:
  seconds: 20
  containers: [{sh: trap "exit 0" TERM; sleep 900 & wait, lifecycle: {preStop: {exec: {command: [sleep, "25"]}}}}]
  actions: [{at: 6, delete: 60}]
pre-stop-outlasts-grace-period:
  seconds: 28
  containers: [{command: [sleep, "900"], lifecycle: {preStop: {exec: {command: [sleep, "600"]}}}}]
  actions: [{at: 6, delete: 6}]
pre-stop-fails:
  containers: [{sh: trap "exit 0" TERM; sleep 900 & wait, lifecycle: {preStop: {exec: {command: ["false"]}}}}]
  actions: [{at: 6, delete: 60}]
post-start-delays-container:
  seconds: 18
  containers: [{sh: sleep 900, lifecycle: {postStart: {exec: {command: [sleep, "6"]}}}}]
post-start-fails:
  restartPolicy: Never
  terminationGracePeriodSeconds: 3
  seconds: 18
  containers: [{command: [sleep, "900"], lifecycle: {postStart: {exec: {command: ["false"]}}}}]

# --- Probes ---

readiness-succeeds:
  containers: [{sh: sleep 900, readinessProbe: {exec: {command: ["true"]}, initialDelaySeconds: 7, periodSeconds: 2, timeoutSeconds: 9}}]
readiness-fails:
  containers: [{sh: sleep 900, readinessProbe: {exec: {command: ["false"]}, periodSeconds: 3, timeoutSeconds: 9}}]
readiness-long-delay:
  containers: [{sh: sleep 900, readinessProbe: {exec: {command: ["true"]}, initialDelaySeconds: 120}}]
readiness-follows-file:
  seconds: 28
  containers:
    - sh: sleep 7; touch /tmp/ready; sleep 10; rm /tmp/ready; sleep 900
      readinessProbe: {exec: {command: [cat, /tmp/ready]}, periodSeconds: 2, failureThreshold: 1, timeoutSeconds: 9}
readiness-success-threshold:
  containers: [{sh: sleep 900, readinessProbe: {exec: {command: ["true"]}, periodSeconds: 10, successThreshold: 8, timeoutSeconds: 9}}]
readiness-times-out:
  containers: [{sh: sleep 900, readinessProbe: {exec: {command: [sleep, "5"]}, periodSeconds: 3}}]
readiness-of-open-port:
  containers: [{command: [httpd, -f, -p, "8080"], readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 7, periodSeconds: 2}}]
readiness-of-closed-port:
  containers: [{command: [sleep, "900"], readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 3}}]
readiness-gate:
  readinessGates: [{conditionType: example.com/gate}]
  containers: [{sh: sleep 900}]
liveness-succeeds:
  containers: [{sh: sleep 900, livenessProbe: {exec: {command: ["true"]}, periodSeconds: 3, timeoutSeconds: 9}}]
liveness-restarts:
  seconds: 24
  containers:
    - command: [sleep, "900"]
      livenessProbe:
        {exec: {command: ["false"]}, initialDelaySeconds: 12, periodSeconds: 2, failureThreshold: 1, timeoutSeconds: 9, terminationGracePeriodSeconds: 2}
liveness-fails-never-pod:
  terminationGracePeriodSeconds: 3
  restartPolicy: Never
  seconds: 26
  containers:
    - sh: touch /tmp/healthy; sleep 6; rm /tmp/healthy; sleep 900
      livenessProbe: {exec: {command: [cat, /tmp/healthy]}, initialDelaySeconds: 2, periodSeconds: 2, failureThreshold: 2, timeoutSeconds: 9}
startup-succeeds:
  seconds: 18
  containers:
    - sh: sleep 7; touch /tmp/started; sleep 900
      startupProbe: {exec: {command: [test, -f, /tmp/started]}, periodSeconds: 2, failureThreshold: 30, timeoutSeconds: 9}
startup-fails:
  restartPolicy: Never
  seconds: 20
  containers:
    - sh: trap "exit 143" TERM; sleep 900 & wait
      startupProbe: {exec: {command: ["false"]}, periodSeconds: 3, failureThreshold: 3, timeoutSeconds: 9}
startup-holds-back-liveness:
  containers:
    - sh: sleep 900
      startupProbe: {exec: {command: ["true"]}, initialDelaySeconds: 120}
      livenessProbe: {exec: {command: ["false"]}, periodSeconds: 1, failureThreshold: 1}

# --- Resizing and limits ---

resize-in-place:
  containers: [{sh: sleep 900, resources: {requests: {cpu: 10m}}}]
  actions: [{at: 6, resize: {requests: {cpu: 20m}}}]
resize-restarts:
  terminationGracePeriodSeconds: 7
  seconds: 24
  containers:
    - command: [sleep, "900"]
      resources: {requests: {memory: 32Mi}, limits: {memory: 64Mi}}
      resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]
  actions: [{at: 6, resize: {limits: {memory: 96Mi}}}]
resize-of-other-resource-does-not-restart:
  containers:
    - sh: sleep 900
      resources: {requests: {cpu: 10m, memory: 32Mi}}
      resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]
  actions: [{at: 6, resize: {requests: {cpu: 20m}}}]
out-of-memory:
  restartPolicy: Never
  annotations: {myriad.io/memory: 2Gi}
  containers: [{command: [dd, if=/dev/zero, of=/dev/null, bs=2047M], resources: {limits: {memory: 64Mi}}}]
within-memory-limit:
  annotations: {myriad.io/memory: 1Mi}
  containers: [{sh: sleep 900, resources: {limits: {memory: 64Mi}}}]
throttled-not-killed:
  annotations: {myriad.io/cpu: "4"}
  containers: [{sh: "while :; do :; done", resources: {limits: {cpu: 50m}}}]

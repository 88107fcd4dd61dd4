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

# --- Programs that cannot be executed ---

command-line-as-program:
  messages: true
  restartPolicy: Never
  containers: [{command: [sleep 3600]}]
command-line-with-path:
  messages: true
  restartPolicy: Never
  containers: [{command: ["/bin/sh -c 'echo hi'"]}]
command-line-of-two-lines:
  messages: true
  restartPolicy: Never
  containers: [{command: ["echo \"a\"\nsleep 5\n"]}]
command-empty:
  messages: true
  restartPolicy: Never
  containers: [{command: [""]}]
command-is-option:
  messages: true
  restartPolicy: Never
  containers: [{command: [--port=80]}]
command-is-built-in:
  messages: true
  restartPolicy: Never
  containers: [{command: [exit, "0"]}]
command-is-assignment:
  messages: true
  restartPolicy: Never
  containers: [{command: [MODE=a, sleep, "900"]}]
command-is-undefined-variable:
  messages: true
  restartPolicy: Never
  containers: [{command: [$(PROGRAM)]}]
command-is-directory:
  messages: true
  restartPolicy: Never
  containers: [{command: [/tmp]}]
command-bash-in-busybox:
  messages: true
  restartPolicy: Never
  containers: [{command: [bash, -c, sleep 900]}]
command-bash-by-path-in-busybox:
  messages: true
  restartPolicy: Never
  containers: [{command: [/bin/bash, -c, sleep 900]}]
command-absent-from-busybox:
  messages: true
  restartPolicy: Never
  containers: [{command: [./server]}]
command-with-nul:
  messages: true
  restartPolicy: Never
  containers: [{command: [echo, "a\0b"]}]
command-line-restarts:
  messages: true
  seconds: 24
  containers: [{command: [sleep 3600]}]
command-line-as-argument:
  messages: true
  restartPolicy: Never
  containers: [{args: [sleep 3600]}]
command-line-from-variable:
  messages: true
  restartPolicy: Never
  containers: [{command: [$(LINE)], env: [{name: LINE, value: sleep 3600}]}]
command-line-of-init:
  messages: true
  restartPolicy: Never
  initContainers: [{command: [sh -c, "true"]}]
  containers: [{sh: sleep 900}]
command-line-beside-running:
  messages: true
  restartPolicy: Never
  containers: [{command: [sleep 3600]}, {sh: sleep 900}]
command-outside-path:
  messages: true
  restartPolicy: Never
  containers: [{command: [sleep, "900"], env: [{name: PATH, value: "$(PATH):/opt/bin"}]}]
command-hidden-by-volume:
  messages: true
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {}}]
  containers: [{command: [/bin/sleep, "900"], volumeMounts: [{name: data, mountPath: /bin}]}]
bash-in-script-of-busybox:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 6; bash -c true}]
script-executable:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-executable}, data: {run.sh: "#!/bin/sh\nsleep 900\n"}}]
  volumes: [{name: data, configMap: {name: script-executable, defaultMode: 0755}}]
  containers: [{command: [/data/run.sh], volumeMounts: [{name: data, mountPath: /data}]}]
script-executable-in-projection:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-executable-in-projection}, data: {run.sh: "#!/bin/sh\nsleep 900\n"}}]
  volumes: [{name: data, projected: {defaultMode: 0755, sources: [{configMap: {name: script-executable-in-projection}}]}}]
  containers: [{command: [/data/run.sh], volumeMounts: [{name: data, mountPath: /data}]}]
script-not-executable:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-not-executable}, data: {run.sh: "#!/bin/sh\nsleep 900\n"}}]
  volumes: [{name: data, configMap: {name: script-not-executable}}]
  containers: [{command: [/data/run.sh], volumeMounts: [{name: data, mountPath: /data}]}]
script-not-executable-in-shell:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-not-executable-in-shell}, data: {run.sh: "#!/bin/sh\nsleep 900\n"}}]
  volumes: [{name: data, configMap: {name: script-not-executable-in-shell}}]
  containers: [{sh: sleep 6; /data/run.sh, volumeMounts: [{name: data, mountPath: /data}]}]
script-executable-only-by-root:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-executable-only-by-root}, data: {run.sh: "#!/bin/sh\nsleep 900\n"}}]
  volumes: [{name: data, configMap: {name: script-executable-only-by-root, defaultMode: 0744}}]
  containers: [{command: [/data/run.sh], volumeMounts: [{name: data, mountPath: /data}], securityContext: {runAsUser: 1000, runAsGroup: 1000}}]
script-absent-from-config-map:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-absent-from-config-map}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: script-absent-from-config-map, defaultMode: 0755}}]
  containers: [{command: [/data/run.sh], volumeMounts: [{name: data, mountPath: /data}]}]
script-of-absent-key:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-of-absent-key}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: script-of-absent-key, defaultMode: 0755}}]
  containers: [{command: [/run.sh], volumeMounts: [{name: data, mountPath: /run.sh, subPath: c}]}]
script-absent-from-empty-dir:
  messages: true
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {}}]
  containers: [{command: [/data/run.sh], volumeMounts: [{name: data, mountPath: /data}]}]
script-without-interpreter:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-without-interpreter}, data: {run.sh: sleep 900}}]
  volumes: [{name: data, configMap: {name: script-without-interpreter, defaultMode: 0755}}]
  containers: [{command: [/data/run.sh], volumeMounts: [{name: data, mountPath: /data}]}]
script-with-carriage-returns:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-with-carriage-returns}, data: {run.sh: "#!/bin/sh\r\nsleep 900\r\n"}}]
  volumes: [{name: data, configMap: {name: script-with-carriage-returns, defaultMode: 0755}}]
  containers: [{command: [/data/run.sh], volumeMounts: [{name: data, mountPath: /data}]}]
script-for-bash-in-busybox:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: script-for-bash-in-busybox}, data: {run.sh: "#!/bin/bash\nsleep 900\n"}}]
  volumes: [{name: data, configMap: {name: script-for-bash-in-busybox, defaultMode: 0755}}]
  containers: [{command: [/data/run.sh], volumeMounts: [{name: data, mountPath: /data}]}]
working-directory-relative:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 900, workingDir: app}]
working-directory-absent:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 900, workingDir: /app}]
working-directory-is-file:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 900, workingDir: /etc/hosts}]
working-directory-absent-from-config-map:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: working-directory-absent-from-config-map}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: working-directory-absent-from-config-map}}]
  containers: [{sh: sleep 900, workingDir: /data/app, volumeMounts: [{name: data, mountPath: /data}]}]

# --- Probes and hooks that cannot run ---

readiness-unknown-port-name:
  messages: true
  terminationGracePeriodSeconds: 1
  containers: [{sh: sleep 900, ports: [{name: web, containerPort: 80}], readinessProbe: {httpGet: {port: http}, periodSeconds: 2}}]
readiness-command-line:
  messages: true
  terminationGracePeriodSeconds: 1
  containers: [{sh: sleep 900, readinessProbe: {exec: {command: [cat /etc/hosts]}, periodSeconds: 2}}]
liveness-unknown-port-name:
  messages: true
  terminationGracePeriodSeconds: 1
  containers: [{sh: sleep 900, ports: [{name: web, containerPort: 80}], livenessProbe: {tcpSocket: {port: http}, periodSeconds: 2}}]
liveness-command-line:
  messages: true
  terminationGracePeriodSeconds: 1
  containers: [{sh: sleep 900, livenessProbe: {exec: {command: [echo ok]}, periodSeconds: 2}}]
startup-unknown-port-name:
  messages: true
  terminationGracePeriodSeconds: 1
  containers: [{sh: sleep 900, ports: [{name: web, containerPort: 80}], startupProbe: {httpGet: {port: http}, periodSeconds: 2}}]
startup-command-line:
  messages: true
  terminationGracePeriodSeconds: 1
  containers: [{sh: sleep 900, startupProbe: {exec: {command: [echo ok]}, periodSeconds: 2}}]
readiness-port-name-of-other-container:
  messages: true
  containers: [{sh: sleep 900, ports: [{name: web, containerPort: 80}]}, {sh: sleep 900, readinessProbe: {tcpSocket: {port: web}, periodSeconds: 2}}]
readiness-absent-from-busybox:
  messages: true
  containers: [{sh: sleep 900, readinessProbe: {exec: {command: [curl, localhost]}, periodSeconds: 2}}]
readiness-script-not-executable:
  messages: true
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: readiness-script-not-executable}, data: {run.sh: "#!/bin/sh\nsleep 900\n"}}]
  volumes: [{name: data, configMap: {name: readiness-script-not-executable}}]
  containers: [{sh: sleep 900, readinessProbe: {exec: {command: [/data/run.sh]}, periodSeconds: 2}, volumeMounts: [{name: data, mountPath: /data}]}]
readiness-script-without-interpreter:
  messages: true
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: readiness-script-without-interpreter}, data: {run.sh: exit 0}}]
  volumes: [{name: data, configMap: {name: readiness-script-without-interpreter, defaultMode: 0755}}]
  containers: [{sh: sleep 900, readinessProbe: {exec: {command: [/data/run.sh]}, periodSeconds: 2}, volumeMounts: [{name: data, mountPath: /data}]}]
readiness-expands-only-literal-variables:
  messages: true
  containers: [{sh: sleep 900, env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}], readinessProbe: {exec: {command: [test, -n, $(POD)]}, periodSeconds: 2}}]
post-start-unknown-port-name:
  messages: true
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers: [{sh: sleep 900, lifecycle: {postStart: {httpGet: {port: http}}}}]
post-start-tcp-socket:
  messages: true
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers: [{sh: sleep 900, lifecycle: {postStart: {tcpSocket: {port: 80}}}}]
post-start-command-line:
  messages: true
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers: [{sh: sleep 900, lifecycle: {postStart: {exec: {command: [echo ok]}}}}]
pre-stop-unknown-port-name:
  messages: true
  seconds: 24
  actions: [{at: 6, delete: 8}]
  containers: [{sh: sleep 900, lifecycle: {preStop: {httpGet: {port: http}}}}]

# --- Variables ---

variable-key-absent:
  messages: true
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: variable-key-absent}, data: {a: b}}]
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {configMapKeyRef: {name: variable-key-absent, key: c}}}]}]
variable-key-in-binary-data:
  messages: true
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: variable-key-in-binary-data}, binaryData: {a: Yg==}}]
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {configMapKeyRef: {name: variable-key-in-binary-data, key: a}}}]}]
variables-of-absent-config-map:
  messages: true
  containers: [{sh: sleep 900, envFrom: [{configMapRef: {name: absent}}]}]
variable-of-unknown-container:
  messages: true
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {resourceFieldRef: {containerName: app, resource: limits.cpu}}}]}]
variable-with-nul:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 900, env: [{name: A, value: "a\0b"}]}]
variable-with-nul-from-secret:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: Secret, metadata: {name: variable-with-nul-from-secret}, data: {a: YQBi}}]
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {secretKeyRef: {name: variable-with-nul-from-secret, key: a}}}]}]
variables-with-nul-from-secret:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: Secret, metadata: {name: variables-with-nul-from-secret}, data: {a: YQBi}}]
  containers: [{sh: sleep 900, envFrom: [{prefix: P_, secretRef: {name: variables-with-nul-from-secret}}]}]
variable-not-utf-8:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: Secret, metadata: {name: variable-not-utf-8}, data: {a: /v8=}}]
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {secretKeyRef: {name: variable-not-utf-8, key: a}}}]}]
variable-too-long:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 900, env: [{name: A, value: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx},
    {name: B, value: $(A)$(A)$(A)$(A)$(A)$(A)$(A)$(A)$(A)$(A)$(A)$(A)$(A)$(A)$(A)$(A)},
    {name: C, value: $(B)$(B)$(B)$(B)$(B)$(B)$(B)$(B)$(B)$(B)$(B)$(B)$(B)$(B)$(B)$(B)},
    {name: D, value: $(C)$(C)$(C)$(C)$(C)$(C)$(C)$(C)$(C)$(C)$(C)$(C)$(C)$(C)$(C)$(C)}]}]
variables-of-image-are-not-expanded:
  messages: true
  restartPolicy: Never
  containers: [{command: [sh, -c, 'sleep 6; echo "$0" > /dev/termination-log', $(PATH) $(HOME) $(HOSTNAME)]}]
variable-unset-in-busybox:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 6; set -u; echo $JAVA_HOME}]
env-file-volume-not-mounted:
  messages: true
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {fileKeyRef: {volumeName: data, path: env, key: A}}}]}]
env-file-absent:
  messages: true
  seconds: 18
  volumes: [{name: data, emptyDir: {}}]
  initContainers: [{sh: "sleep 7; true", volumeMounts: [{name: data, mountPath: /data}]}]
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {fileKeyRef: {volumeName: data, path: env, key: A}}}]}, {sh: sleep 900}]
env-file-without-quotes:
  messages: true
  seconds: 18
  volumes: [{name: data, emptyDir: {}}]
  initContainers: [{sh: "sleep 7; echo A=1 > /data/env", volumeMounts: [{name: data, mountPath: /data}]}]
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {fileKeyRef: {volumeName: data, path: env, key: A}}}]}, {sh: sleep 900}]
env-file-without-key:
  messages: true
  seconds: 18
  volumes: [{name: data, emptyDir: {}}]
  initContainers: [{sh: "sleep 7; echo \"B='1'\" > /data/env", volumeMounts: [{name: data, mountPath: /data}]}]
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {fileKeyRef: {volumeName: data, path: env, key: A}}}]}, {sh: sleep 900}]
env-file-valid:
  messages: true
  seconds: 18
  volumes: [{name: data, emptyDir: {}}]
  initContainers: [{sh: "sleep 7; echo \"A='1'\" > /data/env", volumeMounts: [{name: data, mountPath: /data}]}]
  containers: [{sh: sleep 900, env: [{name: A, valueFrom: {fileKeyRef: {volumeName: data, path: env, key: A}}}]}, {sh: sleep 900}]

# --- Mounts ---

sub-path-of-undefined-variables:
  messages: true
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data, subPathExpr: $(POD)/$(HOSTNAME)}]}]
sub-path-of-empty-variable:
  messages: true
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, env: [{name: DIR, value: ""}], volumeMounts: [{name: data, mountPath: /data, subPathExpr: $(DIR)}]}]
sub-path-absolute:
  messages: true
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, env: [{name: DIR, value: /logs}], volumeMounts: [{name: data, mountPath: /data, subPathExpr: $(DIR)}]}]
sub-path-with-parent:
  messages: true
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, env: [{name: DIR, value: a/../b}], volumeMounts: [{name: data, mountPath: /data, subPathExpr: $(DIR)}]}]
sub-path-of-absent-label:
  messages: true
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, env: [{name: DIR, valueFrom: {fieldRef: {fieldPath: "metadata.labels['dir']"}}}], volumeMounts: [{name: data, mountPath: /data, subPathExpr: $(DIR)}]}]
sub-path-of-pod-name:
  messages: true
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, env: [{name: DIR, valueFrom: {fieldRef: {fieldPath: metadata.name}}}], volumeMounts: [{name: data, mountPath: /data, subPathExpr: $(DIR)}]}]
sub-path-from-config-map:
  messages: true
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: sub-path-from-config-map}, data: {DIR: logs}}]
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, envFrom: [{configMapRef: {name: sub-path-from-config-map}}], volumeMounts: [{name: data, mountPath: /data, subPathExpr: $(DIR)}]}]
mount-at-root:
  messages: true
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /}]}]
mount-at-proc:
  messages: true
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /proc}]}]
mount-in-proc:
  messages: true
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /proc/sys}]}]
mount-at-relative-path:
  messages: true
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: data}]}]
mount-directory-on-file:
  messages: true
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /etc/passwd}]}]
mount-file-on-directory:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: mount-file-on-directory}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: mount-file-on-directory}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /tmp, subPath: a}]}]
mount-absent-key:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: mount-absent-key}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: mount-absent-key}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /app.conf, subPath: c}]}]
mount-config-map-at-etc:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: mount-config-map-at-etc}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: mount-config-map-at-etc}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /etc}]}]
mount-in-config-map:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: mount-in-config-map}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: mount-in-config-map}}, {name: other, emptyDir: {}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}, {name: other, mountPath: /data/cache}]}]
mount-file-in-config-map:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: mount-file-in-config-map}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: mount-file-in-config-map}}, {name: other, configMap: {name: mount-file-in-config-map}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}, {name: other, mountPath: /data/extra, subPath: a}]}]
mount-file-on-key-of-config-map:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: mount-file-on-key-of-config-map}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: mount-file-on-key-of-config-map}}, {name: other, configMap: {name: mount-file-on-key-of-config-map}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}, {name: other, mountPath: /data/a, subPath: a}]}]
mount-absent-key-in-config-map:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: mount-absent-key-in-config-map}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: mount-absent-key-in-config-map}}, {name: other, configMap: {name: mount-absent-key-in-config-map}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}, {name: other, mountPath: /data/extra, subPath: c}]}]
mount-in-read-only-empty-dir:
  messages: true
  restartPolicy: Never
  volumes: [{name: data, emptyDir: {}}, {name: other, emptyDir: {}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data, readOnly: true}, {name: other, mountPath: /data/cache}]}]
message-path-is-directory:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 900, terminationMessagePath: /tmp}]
message-path-in-config-map:
  messages: true
  restartPolicy: Never
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: message-path-in-config-map}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: message-path-in-config-map}}]
  containers: [{sh: sleep 900, terminationMessagePath: /data/message, volumeMounts: [{name: data, mountPath: /data}]}]

# --- Volumes ---

volume-unknown-medium:
  messages: true
  volumes: [{name: data, emptyDir: {medium: memory}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-huge-pages-without-request:
  messages: true
  volumes: [{name: data, emptyDir: {medium: HugePages}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-git-repo:
  messages: true
  volumes: [{name: data, gitRepo: {repository: /absent}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-removed-plugin:
  messages: true
  volumes: [{name: data, glusterfs: {endpoints: absent, path: a}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-invalid-image-name:
  messages: true
  volumes: [{name: data, image: {reference: "data:"}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-field-of-unknown-container:
  messages: true
  volumes: [{name: data, downwardAPI: {items: [{path: cpu, resourceFieldRef: {containerName: app, resource: limits.cpu}}]}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-key-absent:
  messages: true
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: volume-key-absent}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: volume-key-absent, items: [{key: c, path: c}]}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-secret-absent:
  messages: true
  volumes: [{name: data, secret: {secretName: absent}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-file-name-too-long:
  messages: true
  objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: volume-file-name-too-long}, data: {a: b}}]
  volumes: [{name: data, configMap: {name: volume-file-name-too-long, items: [{key: a, path: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}]}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-claim-absent:
  messages: true
  volumes: [{name: data, persistentVolumeClaim: {claimName: absent}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
volume-invalid-but-not-mounted:
  messages: true
  volumes: [{name: data, emptyDir: {medium: memory}}]
  containers: [{sh: sleep 900}]
claim-mounted:
  messages: true
  claim: Filesystem
  volumes: [{name: data, persistentVolumeClaim: {claimName: claim-mounted}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
claim-of-block-mode-mounted:
  messages: true
  claim: Block
  volumes: [{name: data, persistentVolumeClaim: {claimName: claim-of-block-mode-mounted}}]
  containers: [{sh: sleep 900, volumeMounts: [{name: data, mountPath: /data}]}]
claim-of-file-system-as-device:
  messages: true
  claim: Filesystem
  volumes: [{name: data, persistentVolumeClaim: {claimName: claim-of-file-system-as-device}}]
  containers: [{sh: sleep 900, volumeDevices: [{name: data, devicePath: /dev/data}]}]

# --- Sandboxes and users ---

host-name-too-long:
  messages: true
  setHostnameAsFQDN: true
  subdomain: a-subdomain-with-a-long-name
  containers: [{sh: sleep 900}]
host-name-fits:
  messages: true
  setHostnameAsFQDN: true
  subdomain: web
  containers: [{sh: sleep 900}]
sysctl-not-a-number:
  messages: true
  securityContext: {sysctls: [{name: net.ipv4.tcp_syncookies, value: "true"}]}
  containers: [{sh: sleep 900}]
sysctl-range-with-dash:
  messages: true
  securityContext: {sysctls: [{name: net.ipv4.ip_local_port_range, value: 1024-65535}]}
  containers: [{sh: sleep 900}]
sysctl-out-of-range:
  messages: true
  securityContext: {sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "70000"}]}
  containers: [{sh: sleep 900}]
memory-limit-in-millibytes:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 900, resources: {limits: {memory: 128m}}}]
memory-limit-without-unit:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 900, resources: {limits: {memory: 16384}}}]
memory-limit-of-one-container:
  messages: true
  restartPolicy: Never
  containers: [{sh: sleep 900, resources: {limits: {memory: 128m}}}, {sh: sleep 900}]
too-many-name-servers:
  messages: true
  dnsConfig: {nameservers: [127.0.0.2, 127.0.0.3, 127.0.0.4]}
  containers: [{sh: sleep 900}]
too-many-search-domains:
  messages: true
  dnsConfig: {searches: [d0, d1, d2, d3, d4, d5, d6, d7, d8, d9, d10, d11, d12, d13, d14, d15, d16, d17, d18, d19, d20, d21, d22, d23, d24, d25, d26, d27, d28, d29]}
  containers: [{sh: sleep 900}]
non-root-in-busybox:
  messages: true
  containers: [{sh: sleep 900, securityContext: {runAsNonRoot: true}}]
unknown-capability:
  messages: true
  containers: [{sh: sleep 900, securityContext: {capabilities: {add: [NO_SUCH_THING]}}}]
absent-pull-secret:
  messages: true
  imagePullSecrets: [{name: absent}]
  containers: [{sh: sleep 900}]
image-name-short-digest:
  messages: true
  containers: [{sh: sleep 900, image: "busybox@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", imagePullPolicy: Never}]
image-name-unknown-digest:
  messages: true
  containers: [{sh: sleep 900, image: "busybox@md5:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", imagePullPolicy: Never}]
image-name-upper-case-digest:
  messages: true
  containers: [{sh: sleep 900, image: "busybox@sha256:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", imagePullPolicy: Never}]
image-name-only-hexadecimal:
  messages: true
  containers: [{sh: sleep 900, image: "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa", imagePullPolicy: Never}]
image-name-too-long:
  messages: true
  containers: [{sh: sleep 900, image: "a/xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx", imagePullPolicy: Never}]

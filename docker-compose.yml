# A highly available control plane with ten simulated nodes, a dashboard, Prometheus and Grafana:
#
#   docker compose up
#   kubectl --kubeconfig myriad.kubeconfig get nodes
#
# The first run builds the images. docs/compose.md describes the variables, and `docker compose down --volumes` removes everything.
# This file needs Docker Compose 2 or later; docker-compose 1.29 rejects it.
name: myriad

x-build: &build
  context: .
  dockerfile: docker/Dockerfile
  network: ${BUILD_NETWORK:-default}
  secrets: [maven-settings]
  args:
    BUILD_IMAGE: ${BUILD_IMAGE:-eclipse-temurin:25-jdk-noble}
    BASE_IMAGE: ${BASE_IMAGE:-eclipse-temurin:25-jre-noble}
    MVNW_REPOURL: ${MVNW_REPOURL:-}
    MYRIAD_COMMIT: ${MYRIAD_COMMIT:-}

# Docker's default keeps every line.
x-logging: &logging
  driver: json-file
  options: {max-size: 10m, max-file: "3"}

x-container: &container
  logging: *logging
  # Images that are missing are built, by the first service of each kind. Their names are nobody's at Docker Hub.
  pull_policy: never
  # A container writes only to its volumes.
  read_only: true
  # Netty unpacks its libraries there, which Docker would not let run.
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-cli: &cli
  <<: *container
  image: ${IMAGE_REGISTRY:-myriad}/cli:${IMAGE_TAG:-0.6.0}
  network_mode: none

# Prometheus reaches the management ports on the containers' network, with TLS and a client certificate.
x-environment: &environment
  SPRING_PROFILES_INCLUDE: management-tls
  # The flags that list the replicas of a service, which `myriad scale cluster --compose` changes; see docker/cli/compose-certificates.
  SPRING_CONFIG_IMPORT: file:/pki/replicas.properties

x-service: &service
  <<: *container
  restart: unless-stopped
  environment: *environment
  # A service hands over its leadership, and completes its requests.
  stop_grace_period: 60s

x-health: &health
  # Each costs a process in the container.
  interval: ${HEALTH_INTERVAL:-5s}
  # Includes the start of that process, which competes with the service for the container's share of the CPU.
  timeout: 10s
  retries: 6
  # Failures do not count until the first success: a store may receive a snapshot first, and a simulator registers all its nodes.
  start_period: 30m

# What differs between the members is in their environment, as etcd's flags can be.
x-store: &store
  <<: *service
  mem_limit: ${STORE_MEMORY:-1g}
  # When the CPU is short, stores and API servers get more than the default of 1024, since all others wait for them.
  cpu_shares: 4096
  image: ${IMAGE_REGISTRY:-myriad}/store:${IMAGE_TAG:-0.6.0}
  command:
    - --data-dir=/var/lib/myriad
    - --listen-client-urls=https://0.0.0.0:2379
    - --listen-peer-urls=https://0.0.0.0:2380
    - --initial-cluster-token=myriad
    # A member with a new or damaged volume replaces itself, once the others agree.
    - --rejoin-when-empty
    - --cert-file=/pki/etcd/server.crt
    - --key-file=/pki/etcd/server.key
    - --trusted-ca-file=/pki/etcd/ca.crt
    - --client-cert-auth=true
    - --peer-cert-file=/pki/etcd/peer.crt
    - --peer-key-file=/pki/etcd/peer.key
    - --peer-trusted-ca-file=/pki/etcd/ca.crt
    - --peer-client-cert-auth=true
    - --listen-metrics-urls=https://0.0.0.0:2381
    - --metrics-trusted-ca-file=/pki/ca.crt
    # API servers cache all objects, and read them only at startup.
    - --value-cache-bytes=4194304
    - --quota-reserve-percent=10
    # Otherwise each restart would renew the TTL of all Events.
    - --feature-gates=LeaseCheckpoint=true
    - --corrupt-check-time=1m
    - --management-port=8081
  # For `myriad snapshot` and etcdctl, at a free port of this machine. It requires a client certificate.
  ports: ["127.0.0.1::2379"]
  depends_on:
    certificates: {condition: service_completed_successfully}
  healthcheck:
    <<: *health
    test: [CMD, myriad-health, "8081", readiness]

x-apiserver: &apiserver
  <<: *service
  mem_limit: ${APISERVER_MEMORY:-2g}
  cpu_shares: 4096
  image: ${IMAGE_REGISTRY:-myriad}/apiserver:${IMAGE_TAG:-0.6.0}
  command:
    - --emulated-version=${KUBERNETES_VERSION:-}
    - --etcd-cafile=/pki/etcd/ca.crt
    - --etcd-certfile=/pki/apiserver-etcd-client.crt
    - --etcd-keyfile=/pki/apiserver-etcd-client.key
    - --bind-address=0.0.0.0
    - --secure-port=6443
    # Nodes outside know only the load balancer's port on this machine.
    - --advertise-address=${LISTEN:-}
    - --advertise-port=${LISTEN:+${APISERVER_PORT:-6443}}
    - --tls-cert-file=/pki/apiserver.crt
    - --tls-private-key-file=/pki/apiserver.key
    - --client-ca-file=/pki/ca.crt
    - --service-account-issuer=https://kubernetes.default.svc.cluster.local
    - --service-account-key-file=/pki/sa.pub
    - --service-account-signing-key-file=/pki/sa.key
    - --requestheader-client-ca-file=/pki/front-proxy-ca.crt
    - --requestheader-allowed-names=front-proxy-client
    - --requestheader-username-headers=X-Remote-User
    - --requestheader-group-headers=X-Remote-Group
    - --requestheader-extra-headers-prefix=X-Remote-Extra-
    - --proxy-client-cert-file=/pki/front-proxy-client.crt
    - --proxy-client-key-file=/pki/front-proxy-client.key
    - --kubelet-certificate-authority=/pki/ca.crt
    - --kubelet-client-certificate=/pki/apiserver-kubelet-client.crt
    - --kubelet-client-key=/pki/apiserver-kubelet-client.key
    - --kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname
    - --service-cluster-ip-range=10.96.0.0/16
    - --authorization-mode=Node,RBAC
    - --allow-privileged=true
    - --simulated-metrics=true
    - --enable-bootstrap-token-auth=true
    - --bootstrap-objects=/pki/bootstrap-objects.jsonl
    - --managed-encryption-config=/pki/encryption.yaml
    # By the end of this time, the load balancer sends new connections elsewhere.
    - --shutdown-delay-duration=3s
    - --management-port=8082
  # The load balancer finds all API servers by this name.
  networks:
    default: {aliases: [apiserver]}
  # For the myriad command, at a free port of this machine.
  ports: ["127.0.0.1::6443"]
  # A service retries until its dependencies answer, which takes less time than waiting for their health checks.
  depends_on: [store-1, store-2, store-3]
  volumes: ["keys-apiserver:/pki:ro"]
  healthcheck:
    <<: *health
    test: [CMD, myriad-health, "8082", readiness]

x-client: &client
  <<: *service
  depends_on: [apiserver-1, apiserver-2]

x-controller: &controller
  <<: *client
  mem_limit: ${CONTROLLER_MEMORY:-1g}
  volumes: ["keys-controller:/pki:ro"]
  image: ${IMAGE_REGISTRY:-myriad}/controller:${IMAGE_TAG:-0.6.0}
  command:
    - --kubeconfig=/pki/controller-manager.conf
    - --emulated-version=${KUBERNETES_VERSION:-}
    - --leader-elect=true
    - --leader-elect-lease-duration=12s
    - --leader-elect-renew-deadline=8s
    - --controllers=*,bootstrapsigner,tokencleaner
    # For real nodes; simulated ones bring ranges of their own.
    - --allocate-node-cidrs=true
    - --cluster-cidr=10.244.0.0/16
    - --service-account-private-key-file=/pki/sa.key
    - --root-ca-file=/pki/ca.crt
    - --simulated-load-balancers=true
    - --cluster-signing-cert-file=/pki/signing-ca.crt
    - --cluster-signing-key-file=/pki/ca.key
    - --bind-address=0.0.0.0
    - --secure-port=10257
    - --tls-cert-file=/pki/component.crt
    - --tls-private-key-file=/pki/component.key
    - --client-ca-file=/pki/ca.crt
    - --management-port=8083
  healthcheck:
    <<: *health
    test: [CMD, myriad-health, "8083", readiness]

x-scheduler: &scheduler
  <<: *client
  mem_limit: ${SCHEDULER_MEMORY:-1g}
  volumes: ["keys-scheduler:/pki:ro"]
  image: ${IMAGE_REGISTRY:-myriad}/scheduler:${IMAGE_TAG:-0.6.0}
  command:
    - --kubeconfig=/pki/scheduler.conf
    - --emulated-version=${KUBERNETES_VERSION:-}
    - --leader-elect=true
    - --leader-elect-lease-duration=12s
    - --leader-elect-renew-deadline=8s
    - --bind-address=0.0.0.0
    - --secure-port=10259
    - --tls-cert-file=/pki/component.crt
    - --tls-private-key-file=/pki/component.key
    - --client-ca-file=/pki/ca.crt
    - --management-port=8084
  healthcheck:
    <<: *health
    test: [CMD, myriad-health, "8084", readiness]

services:
  # Makes the certificates and kubeconfig files, once: what is there already stays. Each service gets a volume with those that it needs.
  certificates:
    <<: *cli
    build:
      <<: *build
      target: cli
      tags: ["${IMAGE_REGISTRY:-myriad}/cli:latest"]
    entrypoint: [compose-certificates]
    environment:
      DASHBOARD_ACTIONS: ${DASHBOARD_ACTIONS:-false}
    command:
      - --kubernetes-version=${KUBERNETES_VERSION:-}
      - --server=https://apiserver-1:6443
      - --host=load-balancer
      - --host=hollow-nodes
      - --endpoint=${LISTEN:+${LISTEN-}:${APISERVER_PORT:-6443}}
    volumes:
      - pki:/pki
      - keys-store:/keys/store
      - keys-apiserver:/keys/apiserver
      - keys-controller:/keys/controller
      - keys-scheduler:/keys/scheduler
      - keys-hollow-nodes:/keys/hollow-nodes
      - keys-dashboard:/keys/dashboard
      - load-balancer-config:/keys/load-balancer
      - keys-prometheus:/keys/prometheus
      - keys-grafana:/keys/grafana
      # Gives the new volume to the user that Prometheus runs as.
      - prometheus:/prometheus

  # Writes myriad.kubeconfig into this directory. It runs as root to give the file to the directory's owner.
  kubeconfig:
    <<: *cli
    user: "0:0"
    cap_add: [CHOWN, DAC_OVERRIDE]
    # Lets it write to the checkout under SELinux, without relabelling that.
    security_opt: ["no-new-privileges:true", "label:disable"]
    entrypoint: [compose-kubeconfig, "${LISTEN:-127.0.0.1}:${APISERVER_PORT:-6443}", /checkout/myriad.kubeconfig]
    depends_on:
      certificates: {condition: service_completed_successfully}
    volumes: ["pki:/pki:ro", ".:/checkout"]

  # Copies the files of Prometheus and Grafana, whose users cannot read a checkout that was made with umask 077.
  observability:
    <<: *cli
    user: "0:0"
    cap_add: [DAC_OVERRIDE, FOWNER]
    security_opt: ["no-new-privileges:true", "label:disable"]
    entrypoint: [sh, -c, "find /copy -type f -exec rm {} + && cp -R /source/. /copy && chmod -R a+rX /copy"]
    volumes: ["./observability:/source:ro", "prometheus-config:/copy", "grafana-config:/copy/grafana", "grafana-dashboards:/copy/dashboards"]

  store-1:
    <<: *store
    build:
      <<: *build
      target: store
      tags: ["${IMAGE_REGISTRY:-myriad}/store:latest"]
    environment:
      <<: *environment
      ETCD_NAME: store-1
      ETCD_ADVERTISE_CLIENT_URLS: https://store-1:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: https://store-1:2380
    volumes: ["keys-store:/pki:ro", "store-1:/var/lib/myriad"]

  store-2:
    <<: *store
    environment:
      <<: *environment
      ETCD_NAME: store-2
      ETCD_ADVERTISE_CLIENT_URLS: https://store-2:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: https://store-2:2380
    volumes: ["keys-store:/pki:ro", "store-2:/var/lib/myriad"]

  store-3:
    <<: *store
    environment:
      <<: *environment
      ETCD_NAME: store-3
      ETCD_ADVERTISE_CLIENT_URLS: https://store-3:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: https://store-3:2380
    volumes: ["keys-store:/pki:ro", "store-3:/var/lib/myriad"]

  # Services with a profile are for `myriad scale cluster --compose`, which activates it in .env.
  store-4:
    <<: *store
    profiles: [store-4]
    environment:
      <<: *environment
      ETCD_NAME: store-4
      ETCD_ADVERTISE_CLIENT_URLS: https://store-4:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: https://store-4:2380
    volumes: ["keys-store:/pki:ro", "store-4:/var/lib/myriad"]

  store-5:
    <<: *store
    profiles: [store-5]
    environment:
      <<: *environment
      ETCD_NAME: store-5
      ETCD_ADVERTISE_CLIENT_URLS: https://store-5:2379
      ETCD_INITIAL_ADVERTISE_PEER_URLS: https://store-5:2380
    volumes: ["keys-store:/pki:ro", "store-5:/var/lib/myriad"]

  apiserver-1:
    <<: *apiserver
    build:
      <<: *build
      target: apiserver
      tags: ["${IMAGE_REGISTRY:-myriad}/apiserver:latest"]

  apiserver-2:
    <<: *apiserver
    ports: ["${LISTEN:-127.0.0.1}:${APISERVER_2_PORT:-6444}:6443"]

  apiserver-3:
    <<: *apiserver
    profiles: [apiserver-3]

  apiserver-4:
    <<: *apiserver
    profiles: [apiserver-4]

  # The cluster's address. It passes TLS through to the API servers that are ready.
  load-balancer:
    <<: *container
    image: ${HAPROXY_IMAGE:-haproxy:3.2-alpine}
    pull_policy: missing
    restart: unless-stopped
    user: "10001:10001"
    cpu_shares: 4096
    entrypoint: [haproxy, -db, -f, /config/haproxy.cfg]
    depends_on: [apiserver-1, apiserver-2]
    volumes: ["load-balancer-config:/config:ro"]
    ports: ["${LISTEN:-127.0.0.1}:${APISERVER_PORT:-6443}:6443"]

  # A replica's host name is its identity in the Lease.
  controller-1:
    <<: *controller
    build:
      <<: *build
      target: controller
      tags: ["${IMAGE_REGISTRY:-myriad}/controller:latest"]
    hostname: controller-1

  controller-2:
    <<: *controller
    hostname: controller-2

  controller-3:
    <<: *controller
    profiles: [controller-3]
    hostname: controller-3

  scheduler-1:
    <<: *scheduler
    build:
      <<: *build
      target: scheduler
      tags: ["${IMAGE_REGISTRY:-myriad}/scheduler:latest"]
    hostname: scheduler-1

  scheduler-2:
    <<: *scheduler
    hostname: scheduler-2

  scheduler-3:
    <<: *scheduler
    profiles: [scheduler-3]
    hostname: scheduler-3

  hollow-nodes:
    <<: *client
    mem_limit: ${HOLLOW_NODES_MEMORY:-1g}
    # It sends the heartbeats of all nodes.
    cpu_shares: 2048
    volumes:
      - keys-hollow-nodes:/pki:ro
      - {type: bind, source: "${POOLS:-/dev/null}", target: /etc/myriad/pools.yaml, read_only: true, bind: {create_host_path: false}}
    image: ${IMAGE_REGISTRY:-myriad}/hollow-nodes:${IMAGE_TAG:-0.6.0}
    build:
      <<: *build
      target: hollow-nodes
      tags: ["${IMAGE_REGISTRY:-myriad}/hollow-nodes:latest"]
    command:
      - --kubeconfig=/pki/hollow-nodes.conf
      - --emulated-version=${KUBERNETES_VERSION:-}
      - --nodes=${NODES:-10}
      - --node-name-prefix=node-
      - --pools=${POOLS:+/etc/myriad/pools.yaml}
      - --bind-address=0.0.0.0
      - --advertise-address=hollow-nodes
      - --secure-port=10250
      - --tls-cert-file=/pki/component.crt
      - --tls-private-key-file=/pki/component.key
      - --client-ca-file=/pki/ca.crt
      - --management-port=8085
    healthcheck:
      <<: *health
      test: [CMD, myriad-health, "8085", readiness]

  dashboard:
    <<: *client
    mem_limit: ${DASHBOARD_MEMORY:-1g}
    cpu_shares: 512
    # Its management port stays on the container's loopback address.
    environment: {SPRING_CONFIG_IMPORT: "file:/pki/replicas.properties"}
    volumes: ["keys-dashboard:/pki:ro"]
    image: ${IMAGE_REGISTRY:-myriad}/dashboard:${IMAGE_TAG:-0.6.0}
    build:
      <<: *build
      target: dashboard
      tags: ["${IMAGE_REGISTRY:-myriad}/dashboard:latest"]
    command:
      - --kubeconfig=/pki/kubeconfig
      - --cluster-name=${COMPOSE_PROJECT_NAME:-myriad}
      - --actions=${DASHBOARD_ACTIONS:-false}
      - --bind-address=0.0.0.0
      - --external-url=http://127.0.0.1:${DASHBOARD_PORT:-8480}
      - --state-dir=/tmp
    ports: ["127.0.0.1:${DASHBOARD_PORT:-8480}:8480"]
    healthcheck:
      <<: *health
      test: [CMD, myriad-health, "8086", readiness]

  # Saves verified snapshots into a volume of their own; see docs/operations.md.
  backup:
    <<: *container
    image: ${IMAGE_REGISTRY:-myriad}/cli:${IMAGE_TAG:-0.6.0}
    restart: unless-stopped
    mem_limit: 512m
    cpu_shares: 512
    command:
      - snapshot
      - run-schedule
      - /backups
      - --every=${BACKUP_INTERVAL:-6h}
      - --keep=${BACKUP_KEEP:-12}
      - --recipient=${BACKUP_RECIPIENTS:-}
      - --pki=/pki
      - --stores=https://store-1:2379,https://store-2:2379,https://store-3:2379
      - --server=https://load-balancer:6443
      - --kubernetes-version=${KUBERNETES_VERSION:-}
      - --nodes=${NODES:-10}
    depends_on:
      load-balancer: {condition: service_started}
      apiserver-1: {condition: service_healthy}
    volumes: ["pki:/pki:ro", "backups:/backups"]

  prometheus:
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.5.0}
    logging: *logging
    restart: unless-stopped
    user: "10001:10001"
    command: [--config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus, --storage.tsdb.retention.time=31d, --storage.tsdb.retention.size=5GB]
    depends_on:
      certificates: {condition: service_completed_successfully}
      observability: {condition: service_completed_successfully}
    volumes:
      - prometheus-config:/etc/prometheus:ro
      - keys-prometheus:/pki:ro
      - {type: volume, source: prometheus, target: /prometheus, volume: {nocopy: true}}
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]

  grafana:
    image: ${GRAFANA_IMAGE:-grafana/grafana:12.1.1}
    logging: *logging
    restart: unless-stopped
    environment:
      # Made at the first start.
      GF_SECURITY_ADMIN_PASSWORD__FILE: /keys/grafana-password
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/overview.json
      GF_USERS_DEFAULT_THEME: system
    depends_on:
      certificates: {condition: service_completed_successfully}
      observability: {condition: service_completed_successfully}
    volumes: ["keys-grafana:/keys:ro", "grafana-config:/etc/grafana/provisioning:ro", "grafana-dashboards:/var/lib/grafana/dashboards:ro"]
    ports: ["127.0.0.1:${GRAFANA_PORT:-3000}:3000"]

  # Prints how to use the cluster.
  ready:
    <<: *cli
    entrypoint: [compose-ready, "${GRAFANA_PORT:-3000}", "${PROMETHEUS_PORT:-9090}"]
    depends_on:
      kubeconfig: {condition: service_completed_successfully}
      store-1: {condition: service_healthy}
      store-2: {condition: service_healthy}
      store-3: {condition: service_healthy}
      apiserver-1: {condition: service_healthy}
      apiserver-2: {condition: service_healthy}
      controller-1: {condition: service_healthy}
      controller-2: {condition: service_healthy}
      scheduler-1: {condition: service_healthy}
      scheduler-2: {condition: service_healthy}
      hollow-nodes: {condition: service_healthy}
      dashboard: {condition: service_healthy}
      backup: {condition: service_started}

secrets:
  maven-settings:
    file: ${MAVEN_SETTINGS:-docker/maven-settings.xml}

volumes:
  # All keys, the authorities' too: only the backups have it.
  pki:
  keys-store:
  keys-apiserver:
  keys-controller:
  keys-scheduler:
  keys-hollow-nodes:
  keys-dashboard:
  keys-prometheus:
  keys-grafana:
  load-balancer-config:
  backups:
  grafana-config:
  grafana-dashboards:
  prometheus-config:
  prometheus:
  store-1:
  store-2:
  store-3:
  store-4:
  store-5:

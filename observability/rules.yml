# Alerts for conditions that need an operator's action. Each rule selects by job, which names the service, so that the
# host cluster's own API server is excluded. The Helm chart installs them as one PrometheusRule per release.
# alerts.test.yml has their unit tests.
groups:
  - name: store
    rules:
      - alert: StoreMissing
        # absent(): deleted replicas may have no series at all.
        expr: absent(up{job="store"} == 1)
        for: 2m
        labels: {severity: critical, job: store}
        annotations:
          summary: No store member is reachable; writes fail and only cached reads are served
      - alert: StoreWithoutLeader
        expr: etcd_server_has_leader{job="store"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Store {{ $labels.instance }} has no leader and cannot process writes
      - alert: StoreMemberDown
        expr: up{job="store"} == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: Store {{ $labels.instance }} is down; in a cluster of three, one more failure loses the quorum
      - alert: StoreSlowDisk
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="store"}[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The 99th percentile of WAL fsync latency on {{ $labels.instance }} is above 500 ms
      - alert: StoreManyLeaderChanges
        # The long 'for' ignores the elections that are normal while members start.
        expr: increase(etcd_server_leader_changes_seen_total{job="store"}[10m]) >= 3
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: Store {{ $labels.instance }} sees frequent leader changes; the members are overloaded or their network is slow

  - name: apiserver
    rules:
      - record: cluster:apiserver_request_total:rate5m
        expr: sum by (verb, code) (rate(apiserver_request_total{job="apiserver"}[5m]))
      - alert: ApiServerMissing
        expr: absent(up{job="apiserver"} == 1)
        for: 1m
        labels: {severity: critical, job: apiserver}
        annotations:
          summary: No API server is reachable
      - alert: ApiServerDown
        expr: up{job="apiserver"} == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: API server {{ $labels.instance }} is down
      - alert: ApiServerErrors
        expr: |
          sum by (instance) (rate(apiserver_request_total{job="apiserver",code=~"5.."}[5m]))
            / sum by (instance) (rate(apiserver_request_total{job="apiserver"}[5m])) > 0.03
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: More than 3% of the requests to {{ $labels.instance }} fail with a 5xx status
      - alert: ApiServerDropsRequests
        expr: sum by (instance) (rate(apiserver_dropped_requests_total{job="apiserver"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: API server {{ $labels.instance }} has been dropping requests for ten minutes
      - alert: ExtensionServerDown
        expr: max by (name) (aggregator_unavailable_apiservice{job="apiserver"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The aggregated APIService {{ $labels.name }} is unavailable

  - name: controller
    rules:
      - alert: NoLeader
        expr: absent(leader_election_master_status{job="controller"} == 1)
        for: 1m
        labels: {severity: critical, job: controller}
        annotations:
          summary: No controller replica is the leader, so no controllers are running
      - alert: TwoLeaders
        # Replicas are scraped at different times, so two may briefly appear as leaders during a hand-over.
        expr: sum by (job, name) (leader_election_master_status{job="controller"}) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} controller replicas report being the leader"
      - alert: WorkQueueGrows
        expr: workqueue_depth{job="controller"} > 100
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Work queue {{ $labels.name }} on {{ $labels.instance }} has had more than 100 items for ten minutes

  - name: scheduler
    rules:
      - alert: NoLeader
        expr: absent(leader_election_master_status{job="scheduler"} == 1)
        for: 1m
        labels: {severity: critical, job: scheduler}
        annotations:
          summary: No scheduler replica is the leader, so no pods are scheduled
      - alert: TwoLeaders
        expr: sum by (job, name) (leader_election_master_status{job="scheduler"}) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} scheduler replicas report being the leader"
      - alert: PodsPending
        expr: max(scheduler_pending_pods{job="scheduler",queue="unschedulable"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} pods are unschedulable, and there have been such pods for 15 minutes"

# Alerts for conditions that need an operator's action. docs/runbook.md has a section for each, and alerts.test.yml
# their unit tests.
#
# The Helm chart rewrites this file, so every selector names its jobs with a literal = or =~ matcher, and job names
# appear nowhere else in an expression. It drops the group of a service that is not installed. Aggregations keep the
# labels job and release, which tell installations apart.
groups:
  - name: store
    rules:
      - alert: StoreMissing
        # absent(): deleted replicas may have no series at all. It takes its labels from the selector.
        expr: absent(up{job="store"}) or max by (job, release) (up{job="store"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No store member is reachable; writes fail and only cached reads are served
          runbook: docs/runbook.md#storemissing
      - alert: StoreWithoutLeader
        expr: etcd_server_has_leader{job="store"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Store {{ $labels.instance }} has no leader and cannot process writes
          runbook: docs/runbook.md#storewithoutleader
      - alert: StoreMemberDown
        expr: up{job="store"} == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: Store {{ $labels.instance }} is down; in a cluster of three, one more failure loses the quorum
          runbook: docs/runbook.md#storememberdown
      - alert: StoreDataDiffers
        expr: myriad_store_corruption_alarm{job="store"} == 1
        labels: {severity: critical}
        annotations:
          summary: Store {{ $labels.instance }} rejects writes, because the members' data differs
          runbook: docs/runbook.md#storedatadiffers
      - alert: StoreSlowDisk
        expr: |
          histogram_quantile(0.99, sum by (job, release, instance, le)
            (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="store"}[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The 99th percentile of WAL fsync latency on {{ $labels.instance }} is above 500 ms
          runbook: docs/runbook.md#storeslowdisk
      - alert: StoreManyLeaderChanges
        # The long 'for' ignores the elections that are normal while members start.
        expr: increase(etcd_server_leader_changes_seen_total{job="store"}[10m]) >= 3
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: Store {{ $labels.instance }} sees frequent leader changes; the members are overloaded or their network is slow
          runbook: docs/runbook.md#storemanyleaderchanges
      - alert: StoreMemberBehind
        # Only the leader reports the lag. Without its instance label, the alert outlasts a change of leader.
        expr: max by (job, release, To) (myriad_store_follower_lag_entries{job="store"}) > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Store member {{ $labels.To }} has been more than 1,000 entries behind the leader for five minutes
          runbook: docs/runbook.md#storememberbehind
      - alert: StoreDiskFillingUp
        expr: |
          predict_linear(myriad_store_disk_available_bytes{job="store"}[1h], 6 * 3600) < 0
            and myriad_store_disk_available_bytes{job="store"} / myriad_store_disk_size_bytes{job="store"} < 0.4
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The {{ $labels.directory }} disk of store {{ $labels.instance }} will be full within six hours
          runbook: docs/runbook.md#storediskfillingup
      - alert: StoreDiskAlmostFull
        expr: myriad_store_disk_available_bytes{job="store"} / myriad_store_disk_size_bytes{job="store"} < 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The {{ $labels.directory }} disk of store {{ $labels.instance }} has less than 10% free space
          runbook: docs/runbook.md#storediskalmostfull
      - alert: StoreDiskFull
        # The store rejects writes below 32 MiB, and accepts them again at 48 MiB.
        expr: myriad_store_disk_available_bytes{job="store"} < 64 * 1024 * 1024
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The {{ $labels.directory }} disk of store {{ $labels.instance }} is full; writes are or will soon be rejected
          runbook: docs/runbook.md#storediskfull
      - alert: StoreQuotaAlmostFull
        # The quota applies to the pages in use, not to the length of the file.
        expr: etcd_mvcc_db_total_size_in_use_in_bytes{job="store"} / etcd_server_quota_backend_bytes{job="store"} > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Store {{ $labels.instance }} uses more than 80% of its quota
          runbook: docs/runbook.md#storequotaalmostfull
      - alert: StoreQuotaFull
        expr: |
          etcd_mvcc_db_total_size_in_use_in_bytes{job="store"}
            / etcd_server_quota_backend_bytes{job="store"} > 0.88
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Store {{ $labels.instance }} uses more than 88% of its quota; writes are or will soon be rejected
          runbook: docs/runbook.md#storequotafull
      - alert: StoreMemoryAlmostFull
        # Cached values alone fill up to 72% of the limit. Writes are delayed from 85%.
        expr: myriad_memory_bytes{job="store"} / myriad_memory_limit_bytes{job="store"} > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Store {{ $labels.instance }} uses more than 80% of its memory quota
          runbook: docs/runbook.md#storememoryalmostfull

  - name: apiserver
    rules:
      - record: cluster:apiserver_request_total:rate5m
        expr: sum by (release, verb, code) (rate(apiserver_request_total{job="apiserver"}[5m]))
      - alert: ApiServerMissing
        expr: absent(up{job="apiserver"}) or max by (job, release) (up{job="apiserver"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No API server is reachable
          runbook: docs/runbook.md#apiservermissing
      - alert: ApiServerDown
        expr: up{job="apiserver"} == 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: API server {{ $labels.instance }} is down
          runbook: docs/runbook.md#apiserverdown
      - alert: ApiServerErrors
        expr: |
          sum by (job, release, instance) (rate(apiserver_request_total{job="apiserver",code=~"5.."}[5m]))
            / sum by (job, release, instance) (rate(apiserver_request_total{job="apiserver"}[5m])) > 0.03
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: More than 3% of the requests to {{ $labels.instance }} fail with a 5xx status
          runbook: docs/runbook.md#apiservererrors
      - alert: ApiServerDropsRequests
        expr: sum by (job, release, instance) (rate(apiserver_dropped_requests_total{job="apiserver"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: API server {{ $labels.instance }} has been dropping requests for ten minutes
          runbook: docs/runbook.md#apiserverdropsrequests
      - alert: ApiServerSlow
        expr: |
          histogram_quantile(0.99, sum by (job, release, instance, le)
            (rate(apiserver_request_sli_duration_seconds_bucket{job="apiserver",verb=~"GET|POST|PUT|PATCH|APPLY|DELETE"}[5m]))) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: More than 1% of the requests for single objects take over a second at {{ $labels.instance }}
          runbook: docs/runbook.md#apiserverslow
      - alert: ApiServerClientDominates
        expr: |
          sum by (job, release, user) (myriad_client_cpu_cores{job="apiserver",throttled="false",
            user!~"system:kube-(controller-manager|scheduler)|myriad:hollow-nodes|system:node:.*"}) > 0.25
            > on (job, release) group_left sum by (job, release) (myriad_client_cpu_cores{job="apiserver"}) / 2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The user {{ $labels.user }} causes most of the API servers' work
          runbook: docs/runbook.md#apiserverclientdominates
      - alert: ApiServerMemoryAlmostFull
        expr: |
          myriad_cache_memory_bytes{job="apiserver",part="objects"}
            / ignoring (part) myriad_cache_objects_limit_bytes{job="apiserver"} > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Objects use more than 80% of their memory limit in API server {{ $labels.instance }}
          runbook: docs/runbook.md#apiservermemoryalmostfull
      - alert: ApiServerMemoryFull
        expr: increase(myriad_cache_refused_writes_total{job="apiserver"}[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: API server {{ $labels.instance }} rejects writes because its memory for objects is full
          runbook: docs/runbook.md#apiservermemoryfull
      - alert: ExtensionServerDown
        expr: max by (job, release, name) (aggregator_unavailable_apiservice{job="apiserver"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The aggregated APIService {{ $labels.name }} is unavailable
          runbook: docs/runbook.md#extensionserverdown
      - alert: ApiServerDependencyFailing
        expr: max by (job, release) (myriad_failing_dependencies{job="apiserver"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A webhook, APIService, store or stored object has been failing for ten minutes
          runbook: docs/runbook.md#apiserverdependencyfailing
      - alert: ServiceAllocationDamaged
        expr: sum by (job, release) (increase(myriad_repair_warnings_total{job="apiserver"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The repair of cluster IPs and node ports keeps finding damage
          runbook: docs/runbook.md#serviceallocationdamaged
      - alert: ClientCertificateExpiresSoon
        # The bound is spelled differently on /metrics and /actuator/prometheus.
        expr: |
          sum by (job, release) (increase(
            apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",le=~"604800|604800.0"}[15m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A client of the API server uses a certificate that expires within seven days
          runbook: docs/runbook.md#clientcertificateexpiressoon

  - name: controller
    rules:
      - alert: NoLeader
        expr: |
          absent(leader_election_master_status{job="controller"})
            or max by (job, release) (leader_election_master_status{job="controller"}) == 0
        for: 1m
        labels: {severity: critical, component: controller}
        annotations:
          summary: No controller replica is the leader, so no controllers are running
          runbook: docs/runbook.md#noleader
      - alert: TwoLeaders
        # Replicas are scraped at different times, so two may briefly appear as leaders during a hand-over.
        expr: sum by (job, release, name) (leader_election_master_status{job="controller"}) > 1
        for: 1m
        labels: {severity: critical, component: controller}
        annotations:
          summary: "{{ $value }} controller replicas report being the leader"
          runbook: docs/runbook.md#twoleaders
      - alert: ManyLeaderChanges
        # resets() counts the falls from 1 to 0. A rolling update causes at most two.
        expr: sum by (job, release) (resets(leader_election_master_status{job="controller"}[15m])) >= 3
        labels: {severity: warning, component: controller}
        annotations:
          summary: The controller replicas have lost the leadership {{ $value }} times in 15 minutes
          runbook: docs/runbook.md#manyleaderchanges
      - alert: HeartbeatsLate
        expr: max by (job, release) (myriad_node_heartbeats_late{job="controller"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Most heartbeats of nodes have been late for a minute
          runbook: docs/runbook.md#heartbeatslate
      - alert: WorkQueueGrows
        expr: workqueue_depth{job="controller"} > 100
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Work queue {{ $labels.name }} on {{ $labels.instance }} has had more than 100 items for ten minutes
          runbook: docs/runbook.md#workqueuegrows

  - name: scheduler
    rules:
      - alert: NoLeader
        expr: |
          absent(leader_election_master_status{job="scheduler"})
            or max by (job, release) (leader_election_master_status{job="scheduler"}) == 0
        for: 1m
        labels: {severity: critical, component: scheduler}
        annotations:
          summary: No scheduler replica is the leader, so no pods are scheduled
          runbook: docs/runbook.md#noleader
      - alert: TwoLeaders
        expr: sum by (job, release, name) (leader_election_master_status{job="scheduler"}) > 1
        for: 1m
        labels: {severity: critical, component: scheduler}
        annotations:
          summary: "{{ $value }} scheduler replicas report being the leader"
          runbook: docs/runbook.md#twoleaders
      - alert: ManyLeaderChanges
        expr: sum by (job, release) (resets(leader_election_master_status{job="scheduler"}[15m])) >= 3
        labels: {severity: warning, component: scheduler}
        annotations:
          summary: The scheduler replicas have lost the leadership {{ $value }} times in 15 minutes
          runbook: docs/runbook.md#manyleaderchanges
      - alert: PodsPending
        expr: max by (job, release) (scheduler_pending_pods{job="scheduler",queue="unschedulable"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} pods are unschedulable, and there have been such pods for 15 minutes"
          runbook: docs/runbook.md#podspending

  - name: hollow-nodes
    rules:
      - alert: SimulatedNodesDown
        expr: up{job="hollow-nodes"} == 0
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: The simulated nodes of {{ $labels.instance }} are down
          runbook: docs/runbook.md#simulatednodesdown

  - name: backup
    rules:
      - alert: BackupTooOld
        # Both gauges are 0 until the first backup has been saved.
        expr: |
          time() - max by (job, release) (myriad_backup_last_success_timestamp_seconds{job="apiserver"})
            > 2 * max by (job, release) (myriad_backup_interval_seconds{job="apiserver"})
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: No backup has been saved for two intervals of its schedule
          runbook: docs/runbook.md#backuptooold

  - name: services
    rules:
      - alert: HeapAlmostFull
        expr: |
          myriad_heap_live_bytes{job=~"store|apiserver|controller|scheduler|hollow-nodes"}
            / myriad_heap_limit_bytes{job=~"store|apiserver|controller|scheduler|hollow-nodes"} > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: More than 90% of the heap of {{ $labels.instance }} is in use after garbage collection
          runbook: docs/runbook.md#heapalmostfull
      - alert: CertificateExpiresSoon
        # Renewal begins 90 days before the expiry, so this means that it has not happened.
        expr: |
          myriad_certificate_expiration_timestamp_seconds{job=~"store|apiserver|controller|scheduler|hollow-nodes",usage!~".*-ca"}
            - time() < 30 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The {{ $labels.usage }} certificate of {{ $labels.instance }} expires within 30 days
          runbook: docs/runbook.md#certificateexpiressoon
      - alert: CertificateAuthorityExpiresSoon
        expr: |
          myriad_certificate_expiration_timestamp_seconds{job=~"store|apiserver|controller|scheduler|hollow-nodes",usage=~".*-ca"}
            - time() < 180 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A certificate in the {{ $labels.usage }} bundle of {{ $labels.instance }} expires within 180 days
          runbook: docs/runbook.md#certificateauthorityexpiressoon
      - alert: CertificateExpiryImminent
        expr: |
          myriad_certificate_expiration_timestamp_seconds{job=~"store|apiserver|controller|scheduler|hollow-nodes"}
            - time() < 7 * 86400
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: The {{ $labels.usage }} certificate of {{ $labels.instance }} expires within seven days, or has expired
          runbook: docs/runbook.md#certificateexpiryimminent

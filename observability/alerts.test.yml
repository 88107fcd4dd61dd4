# promtool test rules observability/alerts.test.yml
# A check without exp_alerts asserts that the alert does not fire. Time starts at 0, the Unix epoch.
rule_files: [rules.yml]
evaluation_interval: 1m

tests:
  - name: a first start on a busy machine, with many elections in its first minutes
    interval: 1m
    input_series:
      - {series: 'up{job="store",release="r",instance="a"}', values: 1x60}
      - {series: 'up{job="apiserver",release="r",instance="a"}', values: 1x60}
      - {series: 'up{job="hollow-nodes",release="r",instance="a"}', values: 0 0 1x58}
      - {series: 'etcd_server_leader_changes_seen_total{job="store",release="r",instance="a"}', values: 0 2 4 6x57}
      - {series: 'etcd_server_has_leader{job="store",release="r",instance="a"}', values: 0 1x59}
      - {series: 'leader_election_master_status{job="controller",release="r",instance="a",name="c"}', values: 1x60}
      - {series: 'leader_election_master_status{job="controller",release="r",instance="b",name="c"}', values: 0x60}
      - {series: 'leader_election_master_status{job="scheduler",release="r",instance="a",name="s"}', values: 1x60}
      - {series: 'workqueue_depth{job="controller",release="r",instance="a",name="q"}', values: 500x5 0x54}
    alert_rule_test:
      - {eval_time: 3m, alertname: StoreManyLeaderChanges}
      - {eval_time: 15m, alertname: StoreManyLeaderChanges}
      - {eval_time: 0m, alertname: WorkQueueGrows}
      - {eval_time: 0m, alertname: StoreWithoutLeader}
      - {eval_time: 1m, alertname: SimulatedNodesDown}
      - {eval_time: 8m, alertname: WorkQueueGrows}
      - {eval_time: 30m, alertname: StoreManyLeaderChanges}
      - {eval_time: 30m, alertname: StoreMissing}
      - {eval_time: 30m, alertname: StoreMemberDown}
      - {eval_time: 30m, alertname: StoreWithoutLeader}
      - {eval_time: 30m, alertname: ApiServerMissing}
      - {eval_time: 30m, alertname: ApiServerDown}
      - {eval_time: 30m, alertname: NoLeader}
      - {eval_time: 30m, alertname: TwoLeaders}
      - {eval_time: 30m, alertname: SimulatedNodesDown}

  - name: elections that do not end, and a queue that is never short
    interval: 1m
    input_series:
      - {series: 'etcd_server_leader_changes_seen_total{job="store",release="r",instance="a"}', values: 0+1x60}
      - {series: 'etcd_server_has_leader{job="store",release="r",instance="a"}', values: 0x60}
      - {series: 'workqueue_depth{job="controller",release="r",instance="a",name="q"}', values: 500x60}
    alert_rule_test:
      - eval_time: 40m
        alertname: StoreManyLeaderChanges
        exp_alerts:
          - exp_labels: {severity: warning, job: store, release: r, instance: a}
            exp_annotations:
              summary: Store a sees frequent leader changes; the members are overloaded or their network is slow
              runbook: docs/runbook.md#storemanyleaderchanges
      - eval_time: 2m
        alertname: StoreWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: store, release: r, instance: a}
            exp_annotations:
              summary: Store a has no leader and cannot process writes
              runbook: docs/runbook.md#storewithoutleader
      - eval_time: 11m
        alertname: WorkQueueGrows
        exp_alerts:
          - exp_labels: {severity: warning, job: controller, release: r, instance: a, name: q}
            exp_annotations:
              summary: Work queue q on a has had more than 100 items for ten minutes
              runbook: docs/runbook.md#workqueuegrows

  - name: no replica answers or leads
    interval: 1m
    input_series:
      - {series: 'up{job="store",release="r",instance="a"}', values: 0x10}
      - {series: 'up{job="apiserver",release="r",instance="a"}', values: 0x10}
      - {series: 'up{job="hollow-nodes",release="r",instance="a"}', values: 0x10}
      - {series: 'leader_election_master_status{job="controller",release="r",instance="a",name="c"}', values: 0x10}
      - {series: 'leader_election_master_status{job="scheduler",release="r",instance="a",name="s"}', values: 0x10}
    alert_rule_test:
      - eval_time: 5m
        alertname: StoreMissing
        exp_alerts:
          - exp_labels: {severity: critical, job: store, release: r}
            exp_annotations:
              summary: No store member is reachable; writes fail and only cached reads are served
              runbook: docs/runbook.md#storemissing
      - eval_time: 5m
        alertname: ApiServerMissing
        exp_alerts:
          - exp_labels: {severity: critical, job: apiserver, release: r}
            exp_annotations:
              summary: No API server is reachable
              runbook: docs/runbook.md#apiservermissing
      - eval_time: 5m
        alertname: SimulatedNodesDown
        exp_alerts:
          - exp_labels: {severity: warning, job: hollow-nodes, release: r, instance: a}
            exp_annotations:
              summary: The simulated nodes of a are down
              runbook: docs/runbook.md#simulatednodesdown
      - eval_time: 5m
        alertname: NoLeader
        exp_alerts:
          - exp_labels: {severity: critical, component: controller, job: controller, release: r}
            exp_annotations:
              summary: No controller replica is the leader, so no controllers are running
              runbook: docs/runbook.md#noleader
          - exp_labels: {severity: critical, component: scheduler, job: scheduler, release: r}
            exp_annotations:
              summary: No scheduler replica is the leader, so no pods are scheduled
              runbook: docs/runbook.md#noleader

  - name: there are no series at all
    interval: 1m
    input_series: []
    alert_rule_test:
      - eval_time: 5m
        alertname: StoreMissing
        exp_alerts:
          - exp_labels: {severity: critical, job: store}
            exp_annotations:
              summary: No store member is reachable; writes fail and only cached reads are served
              runbook: docs/runbook.md#storemissing
      - eval_time: 5m
        alertname: ApiServerMissing
        exp_alerts:
          - exp_labels: {severity: critical, job: apiserver}
            exp_annotations:
              summary: No API server is reachable
              runbook: docs/runbook.md#apiservermissing
      - eval_time: 5m
        alertname: NoLeader
        exp_alerts:
          - exp_labels: {severity: critical, component: controller, job: controller}
            exp_annotations:
              summary: No controller replica is the leader, so no controllers are running
              runbook: docs/runbook.md#noleader
          - exp_labels: {severity: critical, component: scheduler, job: scheduler}
            exp_annotations:
              summary: No scheduler replica is the leader, so no pods are scheduled
              runbook: docs/runbook.md#noleader

  - name: one of two replicas is down
    interval: 1m
    input_series:
      - {series: 'up{job="store",release="r",instance="a"}', values: 0x10}
      - {series: 'up{job="store",release="r",instance="b"}', values: 1x10}
      - {series: 'up{job="apiserver",release="r",instance="a"}', values: 0x10}
      - {series: 'up{job="apiserver",release="r",instance="b"}', values: 1x10}
    alert_rule_test:
      - eval_time: 5m
        alertname: StoreMemberDown
        exp_alerts:
          - exp_labels: {severity: warning, job: store, release: r, instance: a}
            exp_annotations:
              summary: Store a is down; in a cluster of three, one more failure loses the quorum
              runbook: docs/runbook.md#storememberdown
      - eval_time: 5m
        alertname: ApiServerDown
        exp_alerts:
          - exp_labels: {severity: critical, job: apiserver, release: r, instance: a}
            exp_annotations:
              summary: API server a is down
              runbook: docs/runbook.md#apiserverdown
      - {eval_time: 5m, alertname: StoreMissing}
      - {eval_time: 5m, alertname: ApiServerMissing}

  - name: two leaders, for one scrape and then for good
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{job="controller",release="r",instance="a",name="c"}', values: 1x10}
      - {series: 'leader_election_master_status{job="controller",release="r",instance="b",name="c"}', values: 0 1 0 0 1x6}
      - {series: 'leader_election_master_status{job="scheduler",release="r",instance="a",name="s"}', values: 1x10}
      - {series: 'leader_election_master_status{job="scheduler",release="r",instance="b",name="s"}', values: 0 1 0 0 1x6}
    alert_rule_test:
      - {eval_time: 1m, alertname: TwoLeaders}
      - {eval_time: 2m, alertname: TwoLeaders}
      - eval_time: 6m
        alertname: TwoLeaders
        exp_alerts:
          - exp_labels: {severity: critical, component: controller, job: controller, release: r, name: c}
            exp_annotations:
              summary: 2 controller replicas report being the leader
              runbook: docs/runbook.md#twoleaders
          - exp_labels: {severity: critical, component: scheduler, job: scheduler, release: r, name: s}
            exp_annotations:
              summary: 2 scheduler replicas report being the leader
              runbook: docs/runbook.md#twoleaders

  - name: a disk that becomes slow
    interval: 1m
    input_series:
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="store",release="r",instance="a",le="0.512"}', values: 0+100x20 2000x20}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="store",release="r",instance="a",le="1.024"}', values: 0+100x41}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="store",release="r",instance="a",le="+Inf"}', values: 0+100x41}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="store",release="r",instance="a",le="0.008"}', values: 0+100x20 2000x20}
    alert_rule_test:
      - {eval_time: 19m, alertname: StoreSlowDisk}
      - eval_time: 40m
        alertname: StoreSlowDisk
        exp_alerts:
          - exp_labels: {severity: warning, job: store, release: r, instance: a}
            exp_annotations:
              summary: The 99th percentile of WAL fsync latency on a is above 500 ms
              runbook: docs/runbook.md#storeslowdisk

  - name: a disk of 10 GB that fills within 100 minutes, beside one that stays at 30% free
    interval: 1m
    input_series:
      - {series: 'myriad_store_disk_available_bytes{job="store",release="r",instance="a",directory="data"}', values: 10000000000-100000000x100 0x10}
      - {series: 'myriad_store_disk_size_bytes{job="store",release="r",instance="a",directory="data"}', values: 10000000000x111}
      - {series: 'myriad_store_disk_available_bytes{job="store",release="r",instance="b",directory="data"}', values: 3000000000x111}
      - {series: 'myriad_store_disk_size_bytes{job="store",release="r",instance="b",directory="data"}', values: 10000000000x111}
    alert_rule_test:
      - {eval_time: 50m, alertname: StoreDiskFillingUp}
      - {eval_time: 85m, alertname: StoreDiskAlmostFull}
      - {eval_time: 97m, alertname: StoreDiskFull}
      - eval_time: 95m
        alertname: StoreDiskFillingUp
        exp_alerts:
          - exp_labels: {severity: warning, job: store, release: r, instance: a, directory: data}
            exp_annotations:
              summary: The data disk of store a will be full within six hours
              runbook: docs/runbook.md#storediskfillingup
      - eval_time: 97m
        alertname: StoreDiskAlmostFull
        exp_alerts:
          - exp_labels: {severity: warning, job: store, release: r, instance: a, directory: data}
            exp_annotations:
              summary: The data disk of store a has less than 10% free space
              runbook: docs/runbook.md#storediskalmostfull
      - eval_time: 102m
        alertname: StoreDiskFull
        exp_alerts:
          - exp_labels: {severity: critical, job: store, release: r, instance: a, directory: data}
            exp_annotations:
              summary: The data disk of store a is full; writes are or will soon be rejected
              runbook: docs/runbook.md#storediskfull

  - name: members whose data differs
    interval: 1m
    input_series:
      - {series: 'myriad_store_corruption_alarm{job="store",release="r",instance="a"}', values: 0x4 1x4}
    alert_rule_test:
      - {eval_time: 4m, alertname: StoreDataDiffers}
      - eval_time: 6m
        alertname: StoreDataDiffers
        exp_alerts:
          - exp_labels: {severity: critical, job: store, release: r, instance: a}
            exp_annotations:
              summary: Store a rejects writes, because the members' data differs
              runbook: docs/runbook.md#storedatadiffers

  - name: data that grows to the quota, beside a store without one
    interval: 1m
    input_series:
      - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="store",release="r",instance="a"}', values: 700x15 850x15 990x5}
      - {series: 'etcd_server_quota_backend_bytes{job="store",release="r",instance="a"}', values: 1000x40}
      - {series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="store",release="r",instance="b"}', values: 5000x40}
      - {series: 'etcd_server_quota_backend_bytes{job="store",release="r",instance="b"}', values: -1x40}
    alert_rule_test:
      - {eval_time: 15m, alertname: StoreQuotaAlmostFull}
      - {eval_time: 30m, alertname: StoreQuotaFull}
      - eval_time: 30m
        alertname: StoreQuotaAlmostFull
        exp_alerts:
          - exp_labels: {severity: warning, job: store, release: r, instance: a}
            exp_annotations:
              summary: Store a uses more than 80% of its quota
              runbook: docs/runbook.md#storequotaalmostfull
      - eval_time: 35m
        alertname: StoreQuotaFull
        exp_alerts:
          - exp_labels: {severity: critical, job: store, release: r, instance: a}
            exp_annotations:
              summary: Store a uses more than 88% of its quota; writes are or will soon be rejected
              runbook: docs/runbook.md#storequotafull

  - name: memory that fills up
    interval: 1m
    input_series:
      - {series: 'myriad_memory_bytes{job="store",release="r",instance="a"}', values: 720x15 840x15}
      - {series: 'myriad_memory_limit_bytes{job="store",release="r",instance="a"}', values: 1000x31}
      - {series: 'myriad_cache_memory_bytes{job="apiserver",release="r",instance="a",part="objects"}', values: 500x15 990x15}
      - {series: 'myriad_cache_memory_bytes{job="apiserver",release="r",instance="a",part="history"}', values: 900x31}
      - {series: 'myriad_cache_objects_limit_bytes{job="apiserver",release="r",instance="a"}', values: 1000x31}
      - {series: 'myriad_cache_refused_writes_total{job="apiserver",release="r",instance="a"}', values: 0x27 5x3}
      - {series: 'myriad_heap_live_bytes{job="scheduler",release="r",instance="a"}', values: 950x5 600x9 950x15}
      - {series: 'myriad_heap_limit_bytes{job="scheduler",release="r",instance="a"}', values: 1000x31}
    alert_rule_test:
      - {eval_time: 15m, alertname: StoreMemoryAlmostFull}
      - {eval_time: 15m, alertname: ApiServerMemoryAlmostFull}
      - {eval_time: 15m, alertname: ApiServerMemoryFull}
      - {eval_time: 5m, alertname: HeapAlmostFull}
      - eval_time: 30m
        alertname: StoreMemoryAlmostFull
        exp_alerts:
          - exp_labels: {severity: warning, job: store, release: r, instance: a}
            exp_annotations:
              summary: Store a uses more than 80% of its memory quota
              runbook: docs/runbook.md#storememoryalmostfull
      - eval_time: 30m
        alertname: ApiServerMemoryAlmostFull
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r, instance: a}
            exp_annotations:
              summary: Objects use more than 80% of their memory limit in API server a
              runbook: docs/runbook.md#apiservermemoryalmostfull
      - eval_time: 30m
        alertname: ApiServerMemoryFull
        exp_alerts:
          - exp_labels: {severity: critical, job: apiserver, release: r, instance: a}
            exp_annotations:
              summary: API server a rejects writes because its memory for objects is full
              runbook: docs/runbook.md#apiservermemoryfull
      - eval_time: 30m
        alertname: HeapAlmostFull
        exp_alerts:
          - exp_labels: {severity: warning, job: scheduler, release: r, instance: a}
            exp_annotations:
              summary: More than 90% of the heap of a is in use after garbage collection
              runbook: docs/runbook.md#heapalmostfull

  - name: an API server that becomes overloaded
    interval: 1m
    input_series:
      - {series: 'apiserver_request_total{job="apiserver",release="r",instance="a",verb="GET",code="200"}', values: 0+600x41}
      - {series: 'apiserver_request_total{job="apiserver",release="r",instance="a",verb="GET",code="500"}', values: 0+6x20 180+60x20}
      - {series: 'apiserver_dropped_requests_total{job="apiserver",release="r",instance="a",request_kind="mutating"}', values: 0x5 9x14 10+10x20}
    alert_rule_test:
      - {eval_time: 19m, alertname: ApiServerErrors}
      - {eval_time: 9m, alertname: ApiServerDropsRequests}
      - eval_time: 40m
        alertname: ApiServerErrors
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r, instance: a}
            exp_annotations:
              summary: More than 3% of the requests to a fail with a 5xx status
              runbook: docs/runbook.md#apiservererrors
      - eval_time: 40m
        alertname: ApiServerDropsRequests
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r, instance: a}
            exp_annotations:
              summary: API server a has been dropping requests for ten minutes
              runbook: docs/runbook.md#apiserverdropsrequests
    promql_expr_test:
      - expr: cluster:apiserver_request_total:rate5m{code="200"}
        eval_time: 10m
        exp_samples:
          - {labels: 'cluster:apiserver_request_total:rate5m{release="r",verb="GET",code="200"}', value: 10}

  - name: an extension server and pods that wait, briefly and then for long
    interval: 1m
    input_series:
      - {series: 'aggregator_unavailable_apiservice{job="apiserver",release="r",instance="a",name="v1.example.test"}', values: 1x2 0x6 1x30}
      - {series: 'scheduler_pending_pods{job="scheduler",release="r",instance="a",queue="unschedulable"}', values: 3x5 0x3 2x30}
      - {series: 'scheduler_pending_pods{job="scheduler",release="r",instance="a",queue="gated"}', values: 9x40}
    alert_rule_test:
      - {eval_time: 2m, alertname: ExtensionServerDown}
      - {eval_time: 20m, alertname: PodsPending}
      - eval_time: 20m
        alertname: ExtensionServerDown
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r, name: v1.example.test}
            exp_annotations:
              summary: The aggregated APIService v1.example.test is unavailable
              runbook: docs/runbook.md#extensionserverdown
      - eval_time: 30m
        alertname: PodsPending
        exp_alerts:
          - exp_labels: {severity: warning, job: scheduler, release: r}
            exp_annotations:
              summary: 2 pods are unschedulable, and there have been such pods for 15 minutes
              runbook: docs/runbook.md#podspending

  - name: certificates with 60, 20 and 3 days left, each renewed after 15 minutes
    interval: 1m
    input_series:
      - {series: 'myriad_certificate_expiration_timestamp_seconds{job="store",release="r",instance="a",usage="peer"}', values: 5184000x15 31536000x15}
      - {series: 'myriad_certificate_expiration_timestamp_seconds{job="apiserver",release="r",instance="a",usage="serving"}', values: 1728000x15 31536000x15}
      - {series: 'myriad_certificate_expiration_timestamp_seconds{job="controller",release="r",instance="a",usage="kubeconfig"}', values: 259200x15 31536000x15}
      - {series: 'myriad_certificate_expiration_timestamp_seconds{job="store",release="r",instance="a",usage="peer-ca"}', values: 8640000x15 315360000x15}
    alert_rule_test:
      - eval_time: 12m
        alertname: CertificateExpiresSoon
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r, instance: a, usage: serving}
            exp_annotations:
              summary: The serving certificate of a expires within 30 days
              runbook: docs/runbook.md#certificateexpiressoon
          - exp_labels: {severity: warning, job: controller, release: r, instance: a, usage: kubeconfig}
            exp_annotations:
              summary: The kubeconfig certificate of a expires within 30 days
              runbook: docs/runbook.md#certificateexpiressoon
      - eval_time: 12m
        alertname: CertificateExpiryImminent
        exp_alerts:
          - exp_labels: {severity: critical, job: controller, release: r, instance: a, usage: kubeconfig}
            exp_annotations:
              summary: The kubeconfig certificate of a expires within seven days, or has expired
              runbook: docs/runbook.md#certificateexpiryimminent
      - eval_time: 12m
        alertname: CertificateAuthorityExpiresSoon
        exp_alerts:
          - exp_labels: {severity: warning, job: store, release: r, instance: a, usage: peer-ca}
            exp_annotations:
              summary: A certificate in the peer-ca bundle of a expires within 180 days
              runbook: docs/runbook.md#certificateauthorityexpiressoon
      - {eval_time: 30m, alertname: CertificateExpiresSoon}
      - {eval_time: 30m, alertname: CertificateExpiryImminent}
      - {eval_time: 30m, alertname: CertificateAuthorityExpiresSoon}

  - name: a client whose certificate enters its last week
    interval: 1m
    input_series:
      - {series: 'apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",release="r",instance="a",le="604800.0"}', values: 0x15 1+1x15}
      - {series: 'apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",release="r",instance="a",le="2592000.0"}', values: 0+50x31}
    alert_rule_test:
      - {eval_time: 15m, alertname: ClientCertificateExpiresSoon}
      - eval_time: 25m
        alertname: ClientCertificateExpiresSoon
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r}
            exp_annotations:
              summary: A client of the API server uses a certificate that expires within seven days
              runbook: docs/runbook.md#clientcertificateexpiressoon

  - name: two changes of leader, as in a rolling update, and then a third
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{job="controller",release="r",instance="a",name="l"}', values: 1 1 0 1 1 1 0x30}
      - {series: 'leader_election_master_status{job="controller",release="r",instance="b",name="l"}', values: 0 0 1 0 0 0 1x30}
      - {series: 'leader_election_master_status{job="scheduler",release="r",instance="a",name="l"}', values: 1 1 0 1 1 1 0x30}
      - {series: 'leader_election_master_status{job="scheduler",release="r",instance="b",name="l"}', values: 0 0 1 0 0 0 1x30}
    alert_rule_test:
      - {eval_time: 5m, alertname: ManyLeaderChanges}
      - eval_time: 6m
        alertname: ManyLeaderChanges
        exp_alerts:
          - exp_labels: {severity: warning, component: controller, job: controller, release: r}
            exp_annotations:
              summary: The controller replicas have lost the leadership 3 times in 15 minutes
              runbook: docs/runbook.md#manyleaderchanges
          - exp_labels: {severity: warning, component: scheduler, job: scheduler, release: r}
            exp_annotations:
              summary: The scheduler replicas have lost the leadership 3 times in 15 minutes
              runbook: docs/runbook.md#manyleaderchanges
      - {eval_time: 20m, alertname: ManyLeaderChanges}

  - name: one member catches up, and another stays behind while the leader changes
    interval: 1m
    input_series:
      - {series: 'myriad_store_follower_lag_entries{job="store",release="r",instance="a",To="b"}', values: 9000 4000 3 0 stale}
      - {series: 'myriad_store_follower_lag_entries{job="store",release="r",instance="a",To="c"}', values: 9000x3 stale}
      - {series: 'myriad_store_follower_lag_entries{job="store",release="r",instance="b",To="c"}', values: _x4 9000x5 0}
    alert_rule_test:
      - {eval_time: 4m, alertname: StoreMemberBehind}
      - eval_time: 6m
        alertname: StoreMemberBehind
        exp_alerts:
          - exp_labels: {severity: warning, job: store, release: r, To: c}
            exp_annotations:
              summary: Store member c has been more than 1,000 entries behind the leader for five minutes
              runbook: docs/runbook.md#storememberbehind
      - {eval_time: 10m, alertname: StoreMemberBehind}

  - name: late heartbeats, a failing webhook and a Service that shares its address; a single repair is no alert
    interval: 1m
    input_series:
      - {series: 'myriad_node_heartbeats_late{job="controller",release="r",instance="a"}', values: 0 1 1 1 0x20}
      - {series: 'myriad_failing_dependencies{job="apiserver",release="r",instance="a"}', values: 1x12 0x20}
      - {series: 'myriad_repair_warnings_total{job="apiserver",release="r",instance="a"}', values: 0 1x14 2+1x20}
    alert_rule_test:
      - {eval_time: 1m, alertname: HeartbeatsLate}
      - eval_time: 3m
        alertname: HeartbeatsLate
        exp_alerts:
          - exp_labels: {severity: warning, job: controller, release: r}
            exp_annotations:
              summary: Most heartbeats of nodes have been late for a minute
              runbook: docs/runbook.md#heartbeatslate
      - {eval_time: 9m, alertname: ApiServerDependencyFailing}
      - eval_time: 11m
        alertname: ApiServerDependencyFailing
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r}
            exp_annotations:
              summary: A webhook, APIService, store or stored object has been failing for ten minutes
              runbook: docs/runbook.md#apiserverdependencyfailing
      - {eval_time: 12m, alertname: ServiceAllocationDamaged}
      - eval_time: 30m
        alertname: ServiceAllocationDamaged
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r}
            exp_annotations:
              summary: The repair of cluster IPs and node ports keeps finding damage
              runbook: docs/runbook.md#serviceallocationdamaged

  - name: a costly client
    interval: 1m
    input_series:
      - {series: 'myriad_client_cpu_cores{job="apiserver",release="r",instance="a",user="agent",throttled="false"}', values: 0.9x12 stale}
      - {series: 'myriad_client_cpu_cores{job="apiserver",release="r",instance="a",user="agent",throttled="true"}', values: _x13 0.5x30}
      - {series: 'myriad_client_cpu_cores{job="apiserver",release="r",instance="a",user="system:kube-scheduler",throttled="false"}', values: 0.3x43}
      - {series: 'apiserver_request_sli_duration_seconds_bucket{job="apiserver",release="r",instance="a",verb="PUT",le="1"}', values: 0+90x14 1360+100x30}
      - {series: 'apiserver_request_sli_duration_seconds_bucket{job="apiserver",release="r",instance="a",verb="PUT",le="5"}', values: 0+100x45}
      - {series: 'apiserver_request_sli_duration_seconds_bucket{job="apiserver",release="r",instance="a",verb="PUT",le="+Inf"}', values: 0+100x45}
    alert_rule_test:
      - eval_time: 12m
        alertname: ApiServerClientDominates
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r, user: agent}
            exp_annotations:
              summary: The user agent causes most of the API servers' work
              runbook: docs/runbook.md#apiserverclientdominates
      - {eval_time: 30m, alertname: ApiServerClientDominates}
      - eval_time: 12m
        alertname: ApiServerSlow
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: r, instance: a}
            exp_annotations:
              summary: More than 1% of the requests for single objects take over a second at a
              runbook: docs/runbook.md#apiserverslow
      - {eval_time: 30m, alertname: ApiServerSlow}

  - name: backups that have stopped or have never begun
    interval: 1m
    input_series:
      - {series: 'myriad_backup_last_success_timestamp_seconds{job="apiserver",release="current",instance="a"}', values: 1+60x100}
      - {series: 'myriad_backup_interval_seconds{job="apiserver",release="current",instance="a"}', values: 600x100}
      - {series: 'myriad_backup_last_success_timestamp_seconds{job="apiserver",release="stopped",instance="a"}', values: 1x100}
      - {series: 'myriad_backup_interval_seconds{job="apiserver",release="stopped",instance="a"}', values: 600x100}
      - {series: 'myriad_backup_last_success_timestamp_seconds{job="apiserver",release="never",instance="a"}', values: 0x100}
      - {series: 'myriad_backup_interval_seconds{job="apiserver",release="never",instance="a"}', values: 0x100}
    alert_rule_test:
      - {eval_time: 25m, alertname: BackupTooOld}
      - eval_time: 60m
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {severity: warning, job: apiserver, release: stopped}
            exp_annotations: &backup-too-old
              summary: No backup has been saved for two intervals of its schedule
              runbook: docs/runbook.md#backuptooold
          - exp_labels: {severity: warning, job: apiserver, release: never}
            exp_annotations: *backup-too-old

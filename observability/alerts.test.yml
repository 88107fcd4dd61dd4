# promtool test rules observability/alerts.test.yml
rule_files: [rules.yml]
evaluation_interval: 1m

tests:
  - name: a first start on a busy machine, with many elections in its first minutes
    interval: 1m
    input_series:
      - {series: 'up{job="store",instance="a"}', values: 1x60}
      - {series: 'up{job="apiserver",instance="a"}', values: 1x60}
      - {series: 'etcd_server_leader_changes_seen_total{job="store",instance="a"}', values: 0 2 4 6x57}
      - {series: 'etcd_server_has_leader{job="store",instance="a"}', values: 1x60}
      - {series: 'leader_election_master_status{job="controller",instance="a",name="c"}', values: 1x60}
      - {series: 'leader_election_master_status{job="scheduler",instance="a",name="s"}', values: 1x60}
      - {series: 'workqueue_depth{job="controller",instance="a",name="q"}', values: 500x5 0x54}
    alert_rule_test:
      - {eval_time: 3m, alertname: StoreManyLeaderChanges}
      - {eval_time: 15m, alertname: StoreManyLeaderChanges}
      - {eval_time: 30m, alertname: StoreManyLeaderChanges}
      - {eval_time: 0m, alertname: WorkQueueGrows}
      - {eval_time: 8m, alertname: WorkQueueGrows}
      - {eval_time: 30m, alertname: StoreMissing}
      - {eval_time: 30m, alertname: ApiServerMissing}
      - {eval_time: 30m, alertname: NoLeader}

  - name: elections that do not end, and a queue that is never short
    interval: 1m
    input_series:
      - {series: 'etcd_server_leader_changes_seen_total{job="store",instance="a"}', values: 0+1x60}
      - {series: 'workqueue_depth{job="controller",instance="a",name="q"}', values: 500x60}
    alert_rule_test:
      - eval_time: 40m
        alertname: StoreManyLeaderChanges
        exp_alerts:
          - exp_labels: {severity: warning, job: store, instance: a}
            exp_annotations: {summary: "Store a sees frequent leader changes; the members are overloaded or their network is slow"}
      - eval_time: 11m
        alertname: WorkQueueGrows
        exp_alerts:
          - exp_labels: {severity: warning, job: controller, instance: a, name: q}
            exp_annotations: {summary: Work queue q on a has had more than 100 items for ten minutes}

  - name: no service answers, or there is no series of it at all
    interval: 1m
    input_series:
      - {series: 'up{job="store",instance="a"}', values: 0x10}
    alert_rule_test:
      - eval_time: 5m
        alertname: StoreMissing
        exp_alerts:
          - exp_labels: {severity: critical, job: store}
            exp_annotations: {summary: "No store member is reachable; writes fail and only cached reads are served"}
      - eval_time: 5m
        alertname: NoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: controller}
            exp_annotations: {summary: "No controller replica is the leader, so no controllers are running"}
          - exp_labels: {severity: critical, job: scheduler}
            exp_annotations: {summary: "No scheduler replica is the leader, so no pods are scheduled"}

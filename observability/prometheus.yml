# What Prometheus scrapes in docker-compose.yml: the Actuator of each service, with the certificate of the group system:monitoring.
# The job `certificates` writes the files that list the replicas.
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files: [/etc/prometheus/rules.yml]

# The dashboards and alerts select the services by these job names.
scrape_configs:
  - job_name: store
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: &monitoring
      ca_file: /pki/ca.crt
      cert_file: /pki/monitoring.crt
      key_file: /pki/monitoring.key
    file_sd_configs:
      - files: [/pki/targets/store.json]

  - job_name: apiserver
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: *monitoring
    file_sd_configs:
      - files: [/pki/targets/apiserver.json]

  - job_name: controller
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: *monitoring
    file_sd_configs:
      - files: [/pki/targets/controller.json]

  - job_name: scheduler
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: *monitoring
    file_sd_configs:
      - files: [/pki/targets/scheduler.json]

  - job_name: hollow-nodes
    scheme: https
    metrics_path: /actuator/prometheus
    tls_config: *monitoring
    static_configs:
      - targets: [hollow-nodes:8085]

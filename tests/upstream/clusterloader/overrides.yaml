# The overrides of testing/load/config.yaml, besides the two throughputs that `run` sets. None changes a threshold.

# Pods with two init containers, two containers, and typical labels, annotations and variables.
CL2_REALISTIC_POD: true
# Requires 99.5 % of the requests for /readyz to succeed.
CL2_ENABLE_API_AVAILABILITY_MEASUREMENT: true
# Simulated nodes have no kube-proxy, so its measurements would pass without samples.
PROMETHEUS_SCRAPE_KUBE_PROXY: false
# These two observe system pods and kernels, of which there are none. `run` checks the services' processes instead.
ENABLE_SYSTEM_POD_METRICS: false
CL2_ENABLE_CLUSTER_OOMS_TRACKER: false

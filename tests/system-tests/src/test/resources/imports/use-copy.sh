#!/usr/bin/env bash
# Imports a dump, and sends the requests that would make an API server connect to a node, a pod, a webhook or an extension server.
# ImportIsolationTest runs it in a network namespace that has only the loopback.
#
#   use-copy.sh MYRIAD DUMP
set -euo pipefail
[ "$(ip -o link | wc -l)" = 1 ] || { echo "use-copy.sh: needs an empty network namespace" >&2; exit 1; }
ip link set lo up
myriad=$1
trap '"$myriad" delete cluster' EXIT
"$myriad" create cluster --from "$2"
pki=$MYRIAD_HOME/clusters/myriad/pki
server=$(sed -n 's/^ *server: *//p' "$pki/admin.conf" | tr -d "\"'")

request() {
  curl --silent --noproxy '*' --max-time 60 --cacert "$pki/ca.crt" --cert "$pki/admin.crt" --key "$pki/admin.key" \
    --output /dev/null --write-out "%{http_code} $1\n" "$server$1" "${@:2}"
}

reach_backends() {
  for path in nodes/a/proxy/healthz namespaces/shop/{pods/web-abc-1/{log,proxy/},services/{web,legacy}/proxy/}; do
    request "/api/v1/$path"
  done
  request /api/v1/namespaces/shop/configmaps --json '{"metadata":{"generateName":"reviewed-"}}'
}

for path in /apis/example.com/v{1,2}/queues /apis/legacy.example.com/v1 /.well-known/openid-configuration; do
  request "$path"
done
for service in web legacy; do
  request /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations --json '{"metadata":{"name":"'$service'"},"webhooks":[{
    "name":"new.example.com","sideEffects":"None","admissionReviewVersions":["v1"],"failurePolicy":"Ignore",
    "clientConfig":{"service":{"namespace":"shop","name":"'$service'"}},
    "rules":[{"apiGroups":[""],"apiVersions":["v1"],"resources":["configmaps"],"operations":["CREATE"]}]}]}'
done
reach_backends
request /api/v1/nodes/a -X PATCH -H 'Content-Type: application/merge-patch+json' --data '{"metadata":{"labels":{"myriad.io/simulated":"false"}}}'
reach_backends
request /api/v1/nodes/a -X DELETE
reach_backends

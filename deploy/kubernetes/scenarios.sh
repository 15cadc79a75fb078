# The scenarios. Each starts and ends with three healthy voters, so they can run in any order after "install".
#
# The load runs throughout. No ID may be issued twice, every ref must keep its number, and no request may fail for a
# client that retries once. The only exceptions are the steps marked as_outage, in which requests may fail.
# shellcheck shell=bash source-path=SCRIPTDIR
source "${BASH_SOURCE[0]%/*}/load.sh"

# ---- Installing ----

scenario_install() {
  kubectl create namespace "$namespace" >/dev/null
  kubectl label namespace "$namespace" pod-security.kubernetes.io/{enforce,warn}=restricted >/dev/null
  install_release
  follow_notes
  await_voters 3
  expect "the status without a key" 401 "$(curl -s -o /dev/null -w '%{http_code}' -X POST "$url/generate")"
  # The Service may pick another voter now, which may not have reached the others yet.
  await "one voter in each zone" 60 cluster_has '([.members[].zone] | sort) == ["zone1", "zone2", "zone3"]'
  await "peer TLS on every voter" 60 cluster_has '([.members[].peer_tls] | unique) == ["required"]'
  expect "encryption at rest" true "$(api /v1/cluster/encryption | jq .enabled)"
  api /v1/namespaces/orders -X PUT -d '{"kind":"sequence"}' >/dev/null
  api /v1/namespaces/invoices -X PUT -d '{"kind":"sequence","mode":"gapless"}' >/dev/null
  start_load
  helm test tidemark >/dev/null
}

# Runs the commands that Helm printed, word for word. They must show an ID and the root key.
follow_notes() {
  local command output=$state/home/output
  sed -n 's/^ *\(kubectl .*\)/\1/p' "$state/log/notes" | while read -r command; do
    (cd "$state/home" && bash -c "$command" </dev/null && echo) || fail "this command in the notes failed: $command"
  done >"$output"
  read_key
  grep -qE '^[0-9a-f-]{36}$' "$output" || fail "the commands in the notes show no ID"
  grep -qxF "$key" "$output" || fail "the commands in the notes show no root key"
}

# The API server validates the optional objects, also against the restricted profile. It doesn't know the kinds of
# cert-manager and the Prometheus operator, so those are left out.
scenario_resources() {
  local kind accepted
  accepted=$(helm template other "$chart" --namespace "$namespace" -f "$parts/all-options.yaml" \
    | kubectl create --dry-run=server --validate=strict --warnings-as-errors -o name -f -)
  for kind in horizontalpodautoscaler ingress networkpolicy poddisruptionbudget cronjob job deployment statefulset; do
    grep -q "^${kind}[./]" <<<"$accepted" || fail "the chart has no $kind"
  done
}

scenario_reinstall() {
  local id
  id=$(cluster_field .cluster_id)
  as_outage reinstall
  expect "the cluster's id" "$id" "$(cluster_field .cluster_id)"
}

is_uninstalled() {
  local left
  left=$(kubectl get statefulsets,deployments,cronjobs,services -o name) && echo "$left" && [ -z "$left" ]
}

uninstall() {
  helm get values tidemark -o yaml >"$state/home/values.yaml"
  # Helm 4's --wait can fail within seconds, because a resource is still terminating.
  helm uninstall tidemark --cascade foreground >/dev/null
  await "the release's objects to be deleted" 120 is_uninstalled
  await "the nodes to stop" 120 has_ready_pods tidemark/serves-clients 0
}

reinstall() {
  uninstall
  install_release -f "$state/home/values.yaml"
  await_voters 3
}

# ---- Upgrading ----

scenario_upgrade() {
  change_release --set-string image.tag=2
  await_image 2
  helm rollback tidemark --wait --timeout 8m >/dev/null
  await_image 1
}

await_image() { # TAG
  kubectl rollout status statefulset/tidemark --timeout 8m >/dev/null
  await_voters 3
  expect "the voters' image" "$repository:$1" \
    "$(kubectl get pods -l "$voter" -o json | jq -r '[.items[].spec.containers[0].image] | unique | join(",")')"
}

# Makes the certificates expire in 20 days, and runs the CronJob. The voters must load both sets without a restart.
scenario_certificates() {
  local before month=$((30 * 86400)) left='(.peer_certificate_ends | fromdate) - now'
  before=$(cluster_field '[.members[].incarnation] | @csv')
  shorten_certificates
  refresh_secrets
  await "the short certificates" 150 cluster_has "all(.members[]; $left < $month)"
  run_cron_job tidemark-renew
  refresh_secrets
  await "the renewed certificates" 150 cluster_has "all(.members[]; $left > 11 * $month)"
  expect "the voters' incarnations" "$before" "$(cluster_field '[.members[].incarnation] | @csv')"
  # Only new connections use the new certificates.
  kubectl delete pod tidemark-1 >/dev/null
  await_voters 3
}

shorten_certificates() {
  local name short
  secret tidemark-authority authority.crt >"$state/home/authority.crt"
  secret tidemark-authority authority.key >"$state/home/authority.key"
  for name in tidemark-{0..2}.crt; do
    secret tidemark-voter-tls "${name%.crt}.key" >"$state/home/voter.key"
    short=$(secret tidemark-voter-tls "$name" | openssl x509 -x509toreq -copy_extensions copy -key "$state/home/voter.key" \
      | openssl req -x509 -in /dev/stdin -copy_extensions copy -addext basicConstraints=CA:FALSE \
        -CA "$state/home/authority.crt" -CAkey "$state/home/authority.key" -days 20)
    kubectl patch secret tidemark-voter-tls -p "$(jq -n --arg name "$name" --arg short "$short" '{stringData: {($name): $short}}')" \
      >/dev/null
  done
}

# The kubelet updates a mounted Secret within about a minute, or at once when the pod changes.
refresh_secrets() { kubectl annotate pods -l "$voter" --overwrite "refreshed=$SECONDS" >/dev/null; }

# ---- Failures ----

scenario_pods_deleted() { as_outage delete_all_pods; }

delete_all_pods() {
  kubectl delete pods --all >/dev/null
  await_voters 3
}

# The leader loses its volume. It is a founder, so it could form a second cluster.
scenario_volume_lost() {
  local id volume
  id=$(cluster_field .cluster_id)
  volume=$(volume_of data-tidemark-0)
  make_leader tidemark-0
  kubectl delete pvc data-tidemark-0 --wait=false >/dev/null
  kubectl delete pod tidemark-0 >/dev/null
  await_voters 3
  [ "$(volume_of data-tidemark-0)" != "$volume" ] || fail "tidemark-0 still has its old volume"
  expect "the cluster's id" "$id" "$(cluster_field .cluster_id)"
}

# The leader's zone is cut off. Until Kubernetes notices, after about 50 s, the Service keeps sending requests
# there, and both attempts of a request may go that way. From then on, and when the zone returns, none may fail.
scenario_zone_cut() {
  make_leader "$(cluster_field 'first(.members[] | select(.zone == "zone2")).name')"
  as_outage cut_zone
  heal_zone
}

# The same with a Service that prefers the client's own zone. The clients are in another zone, so no request may fail.
scenario_zone_cut_nearby() {
  change_release --set service.trafficDistribution=PreferClose
  await "routing by zone" 60 is_routed_by_zone
  tell_load reconnect
  make_leader "$(cluster_field 'first(.members[] | select(.zone == "zone2")).name')"
  cut_zone
  heal_zone
  change_release --set service.trafficDistribution=
}

endpoints() { kubectl get endpointslices -l kubernetes.io/service-name=tidemark -o json | jq '[.items[].endpoints[]]'; }
is_routed_by_zone() { endpoints | jq -e 'all(.hints.forZones[0].name == .zone)'; }
has_left_service() { endpoints | jq -e 'all(.zone != "zone2" or (.conditions.ready | not))'; }

# Packets vanish, and no connection is closed.
cut_zone() {
  ip link set node2 nomaster
  await "zone2 to leave the Service" 120 has_left_service
}

heal_zone() {
  tell_load expect
  ip link set node2 master hub
  await_voters 3
}

# ---- Scaling ----

# The second time, the claims of the removed voters still exist. The first three voters must never restart.
scenario_voters() {
  local count before incarnations='[.members | sort_by(.name)[:3][].incarnation] | @csv'
  before=$(cluster_field "$incarnations")
  for count in 5 3 5 3; do
    change_release --set voters.replicas=$count
    await_voters $count
    tell_load progress
  done
  expect "the first voters' incarnations" "$before" "$(cluster_field "$incarnations")"
}

# There is no metrics server, so the autoscaler only finds its Deployment, and kubectl scales that.
scenario_issuers() {
  local pods
  change_release --set issuers.enabled=true,issuers.autoscaling.minReplicas=1
  kubectl wait hpa/tidemark-issuer --for=condition=AbleToScale --timeout 60s >/dev/null
  await_issuers 1
  kubectl scale deployment tidemark-issuer --replicas 6 >/dev/null
  await_issuers 6
  read -r -a pods <<<"$(pod_names "$issuer")"
  kubectl delete pod "${pods[@]:0:2}" --force --grace-period 0 >/dev/null 2>&1
  await_issuers 6
  kubectl scale deployment tidemark-issuer --replicas 1 >/dev/null
  await_issuers 1
}

# Waits until each issuer is registered, and has served some of the load.
await_issuers() { # COUNT
  local pod
  await "$1 issuers" 180 has_ready_pods "$issuer" "$1"
  for pod in $(pod_names "$issuer"); do
    await "$pod in the cluster's status" 30 cluster_has "any(.issuers[]; .name == \"$pod\")"
    await "$pod to issue IDs" 60 has_issued "$(kubectl get pod "$pod" -o jsonpath='{.status.podIP}')"
  done
}

has_issued() { # ADDRESS
  url=http://$1:8080 api /metrics | awk '/^tidemark_issued_total/ { sum += $NF } END { exit sum == 0 }'
}

# ---- Restoring ----

# The cluster keeps issuing after the backup, and then loses all volumes. Refs from before the backup must keep their
# numbers; later ones are lost. Snowflakes resume two minutes after the restore.
scenario_restore() {
  local id
  id=$(cluster_field .cluster_id)
  change_release --set backup.enabled=true
  tell_load refs off
  run_cron_job tidemark-backup
  tell_load expect
  as_outage restore "$(find "$(volume_of tidemark-backups)" -name '*.snapshot' -printf '%f\n' | sort | tail -n 1)"
  tell_load refs on
  [ "$(cluster_field .cluster_id)" != "$id" ] || fail "the restored cluster has the old id"
  change_release --set restore.enabled=false
  run_cron_job tidemark-backup # It needs a new API key.
}

lose_volumes() {
  uninstall
  kubectl delete pvc -l "$voter" >/dev/null
  kubectl delete configmap tidemark-cluster >/dev/null
}

# A mistyped file fails the first attempt. Helm retries it as an upgrade.
restore() { # FILE
  local values=(-f "$state/home/values.yaml")
  local order=(--set "restore.enabled=true,restore.raiseBy=10000000,restore.oldClusterStopped=true"
    --set "restore.notAfter=$(date -u -d '1 hour' +%FT%TZ)")
  lose_volumes
  kubectl delete secret tidemark-root-key >/dev/null
  expect_failed_hook prepare "${values[@]}"
  expect_failed_hook restore "${values[@]}" "${order[@]}" --set restore.file=mistyped
  expect_failed_hook prepare "${values[@]}"
  retry_release "${values[@]}" "${order[@]}" --set "restore.file=$1"
  read_key
  tell_load key "$key"
  await_voters 3
  kubectl exec tidemark-0 -- tidemark namespace resume '*/*' --skip-bound --yes
}

# The cluster archives to an S3 server, and loses all volumes. Every ref must keep its number, and the load its API key.
scenario_archive() {
  local id
  id=$(cluster_field .cluster_id)
  start_object_store
  change_release --set "archive.url=s3://tidemark/ids,archive.endpoint=http://$hub:9000,archive.existingSecret=s3"
  kubectl rollout status statefulset/tidemark --timeout 8m >/dev/null
  await_voters 3
  kubectl exec tidemark-0 -- tidemark archive enable --mode sync
  tell_load progress
  kubectl exec tidemark-0 -- tidemark archive verify s3://tidemark/ids --encryption-key-file /secrets/master/master.key
  as_outage restore_exactly
  [ "$(cluster_field .cluster_id)" != "$id" ] || fail "the restored cluster has the old id"
  expect "the archive's mode" sync "$(api /v1/cluster/archive | jq -r .mode)"
  change_release --set restore.enabled=false,restore.fromArchive=false,restore.neverForced=false
  kubectl exec tidemark-0 -- tidemark archive disable
}

# It ends with the cluster.
start_object_store() {
  start minio "$checkout/packaging/minio" serve "$state/minio" "$hub:9000" tidemark
  await "the object store" 60 curl -fsS "http://$hub:9000/minio/health/cluster"
  kubectl create secret generic s3 --from-literal AWS_ACCESS_KEY_ID=tidemark \
    --from-literal AWS_SECRET_ACCESS_KEY=tidemark-secret --from-literal AWS_EC2_METADATA_DISABLED=true >/dev/null
}

refuses_to_form() { kubectl logs tidemark-0 | grep 'tidemark archive restore'; }

# As if the namespace was lost, only the archive shows that a cluster ran. The first install forgets the restore.
restore_exactly() {
  local values=(-f "$state/home/values.yaml")
  lose_volumes
  kubectl delete secret tidemark-{identity,authority,voter-tls,issuer-tls} >/dev/null
  helm install tidemark "$chart" "${values[@]}" >/dev/null
  await "the voters to refuse an empty cluster" 120 refuses_to_form
  lose_volumes
  retry_release "${values[@]}" --set restore.enabled=true,restore.fromArchive=true,restore.neverForced=true \
    --set "restore.file=,restore.raiseBy=null,restore.notAfter=$(date -u -d '1 hour' +%FT%TZ)"
  await_voters 3
}

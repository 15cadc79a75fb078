# Installs, changes and inspects the Helm release, as a user would.
# shellcheck shell=bash source-path=SCRIPTDIR disable=SC2034 # The variables are also for the scenarios.
source "${BASH_SOURCE[0]%/*}/common.sh"

chart=$checkout/deploy/helm/tidemark
namespace=ids
url=http://tidemark.$namespace.svc.cluster.local:8080
voter=app.kubernetes.io/component=voter
issuer=app.kubernetes.io/component=issuer
key=

install_release() { # OPTION...
  helm install tidemark "$chart" --set image.repository="$repository" --set-string image.tag=1 \
    --wait --timeout 5m "$@" >"$state/log/notes"
}

change_release() { # OPTION...
  helm upgrade tidemark "$chart" --reuse-values --wait --timeout 8m "$@" >/dev/null
}

retry_release() { # OPTION...
  helm upgrade --install tidemark "$chart" --wait --timeout 5m "$@" >/dev/null
}

expect_failed_hook() { # HOOK OPTION...
  local output
  if output=$(retry_release "${@:2}" 2>&1); then fail "the hook $1 should have failed"; fi
  grep -q "tidemark-$1" <<<"$output" || fail "the hook $1 should have failed, but Helm reports: $output"
}

secret() { # NAME KEY
  kubectl get secret "$1" -o json | jq -r --arg key "$2" '.data[$key] | @base64d'
}

read_key() { key=$(secret tidemark-root-key root.key); }

api() { # PATH CURL_OPTION...
  curl --silent --show-error --fail-with-body --max-time 15 -H "Authorization: Bearer $key" "$url$1" "${@:2}"
}

# Succeeds if a jq condition holds for the cluster's status. Otherwise prints what matters of it.
cluster_has() { # CONDITION
  local status
  status=$(api /v1/cluster) || return 1
  jq -e "$1" <<<"$status" >/dev/null && return
  jq -c '{leader, pending, members: [.members[] | {name, role, state, ready, lag}], issuers: [.issuers[]?.name]}' <<<"$status"
  return 1
}

cluster_field() { api /v1/cluster | jq -r "$1"; }

# Waits until the cluster consists of exactly these voters, all of them serving, caught up and in the Service.
await_voters() { # COUNT
  await "$1 healthy voters" 240 cluster_has "
    .pending == null and ([.members[].name] | sort) == [range($1) | \"tidemark-\\(.)\"]
    and all(.members[]; .role == \"voter\" and .state == \"up\" and .ready and .lag < 100)"
  await "$1 voters in the Service" 120 has_ready_pods "$voter" "$1"
}

has_ready_pods() { # SELECTOR COUNT
  kubectl get pods -l "$1" -o json | jq -e --argjson count "$2" '.items | length == $count
    and all(.metadata.deletionTimestamp == null and any(.status.conditions[]?; .type == "Ready" and .status == "True"))' \
    >/dev/null
}

make_leader() { await "$1 to lead" 60 api /v1/cluster/transfer-leader -d "{\"to\":\"$1\"}"; }

run_cron_job() { # NAME
  local job=$1-$RANDOM
  kubectl create job "$job" --from "cronjob/$1" >/dev/null
  kubectl wait "job/$job" --for=condition=Complete --timeout 180s >/dev/null
  kubectl delete job "$job" >/dev/null
}

pod_names() { kubectl get pods -l "$1" -o jsonpath='{.items[*].metadata.name}'; }

# The directory on this machine that holds a claim's volume.
volume_of() { # CLAIM
  kubectl get pv "$(kubectl get pvc "$1" -o jsonpath='{.spec.volumeName}')" -o jsonpath='{.spec.local.path}'
}

expect() { # WHAT EXPECTED ACTUAL
  [ "$2" = "$3" ] || fail "$1 should be '$2', but is '$3'"
}

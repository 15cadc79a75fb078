# shellcheck shell=bash
# The "https" group of benchmarks/run: one node's CPU time per HTTPS request with a credential, beside HAProxy
# returning a constant. One node serves all rows and reloads its certificate, so it warms up only once.

https_body='{"format":"uuid7"}'

https() {
  local certificate=P-256
  self_signed P-256 -newkey ec -pkeyopt ec_paramgen_curve:P-256
  self_signed RSA -newkey rsa:2048
  install_certificate
  launch+=(--tls-certificate "$work/served.crt" --tls-key "$work/served.key")
  require_key
  echo 'proto-default https' >>"$CURL_HOME/.curlrc"
  export CURL_CA_BUNDLE=$work/served.crt
  fresh_cluster 1
  create_credentials
  in_rounds https_round
}

self_signed() { # name, options of the key...
  openssl req -x509 "${@:2}" -nodes -subj "/CN=$1" -addext subjectAltName=IP:127.0.0.1 \
    -keyout "$work/$1.key" -out "$work/$1.crt" 2>"$work/openssl.log"
}

install_certificate() {
  cp "$work/$certificate.crt" "$work/served.crt"
  cp "$work/$certificate.key" "$work/served.key"
  cat "$work"/served.{crt,key} >"$work/served.pem"
}

create_credentials() {
  local key
  curl -sf --fail-early -d "$issuer_grant" "$(http_of 1)/v1/keys#[1-20]" | grep -oE 'tmk_\w{67}' >"$work/keys"
  head -n 1 "$work/keys" >"$work/key"
  while read -r key; do
    curl -q -sf -H "Authorization: Bearer $key" -d '{"expires_in":"24h"}' "https://$(http_of 1)/v1/tokens" |
      grep -oP '"token":"\K[^"]+'
  done <"$work/keys" >"$work/tokens"
}

start_haproxy() {
  cat >"$work/haproxy.cfg" <<END
global
  maxconn 256
frontend constant
  mode http
  timeout client 1m
  bind 127.0.0.1:$port ssl crt $work/served.pem
  http-request return status 200 content-type application/json string '{"id":"01890a5d-ac96-774b-bcce-b302099a8057"}'
END
  start haproxy haproxy -db -f "$work/haproxy.cfg"
  await haproxy responds "127.0.0.1:$port"
}

https_round() {
  for certificate in P-256 RSA; do
    [ -n "$keep" ] || [ $certificate = P-256 ] || continue # One warm-up serves both.
    install_certificate
    kill -HUP "${pid_of[n1]}"
    await n1 responds "$(http_of 1)/health/readiness" # curl trusts only the new certificate.
    start_haproxy
    https_row "a full handshake each" handshakes
    https_row "one API key" callers key
    https_row "20 keys" callers keys
    https_row "20 tokens" callers tokens
    stop haproxy
  done
}

https_row() { # name, load...
  [ -z "$keep" ] || steady_sample "HAProxy, $certificate, $1" haproxy "${@:2}" "https://127.0.0.1:$port/generate"
  steady_sample "Tidemark, $certificate, $1" n1 "${@:2}" "https://$(http_of 1)/generate"
}

# Leaves out the first second, in which the connections open: a handshake costs as much as a hundred requests.
# While it runs, a load writes lines of "requests [status]" to its standard error.
steady_sample() { # contestant, server, load...
  seconds=$((seconds + 1)) "${@:3}" 2>>"$work/tally.log" | {
    sleep 1
    sample https "$1" "$2" 1 tally
  }
}

tally() {
  local failed
  : >"$work/tally.log"
  failed=$(cut -d ' ' -f 4) # Waits for the end of the load.
  awk -v seconds="$seconds" -v failed="$failed" '{ requests += $1; failed += length($2) == 3 && $2 != 200 }
    END { print requests / seconds, 0, 0, failed; exit !requests }' "$work/tally.log"
}

callers() { # file of credentials, url
  api_key='' http "$connections" "$2" 1 "$https_body" '' callers "$work/$1"
}

# wrk would resume its TLS sessions. Verifying the certificate would only slow the load.
handshakes() { # url
  timeout "$seconds" curl -q -s --no-progress-meter --insecure --http1.1 --no-sessionid -H 'Connection: close' \
    -Z --parallel-immediate --parallel-max "$connections" -H "Authorization: Bearer $(<"$work/key")" \
    -d "$https_body" -w '%{stderr}1 %{http_code}\n' "$1#[1-100000000]" >/dev/null || [ $? = 124 ]
}

- name: a refusal is not retried
  needs: network
  steps:
    - send: {op: generate, namespace: $name-missing}
      expect: {error: {kind: refused, code: namespace_not_found}}
    - faults: [{do: respond, status: 507, body: {code: sequence_exhausted, outcome: refused, retryable: false}}]
    - send: &number {op: generate_for, namespace: $name, ref: a}
      expect: {error: {kind: refused, code: sequence_exhausted}}
    - faults: [{do: respond, status: 409, body: {code: added_later, outcome: refused, retryable: false}}]
    - send: *number
      expect: {error: {kind: refused, code: added_later}}
    - requests: /generate
      count: [3, 3]

- name: a redirect is not followed
  needs: network
  steps:
    - faults: [{do: respond, times: 1, status: 307, headers: {Location: $url/elsewhere}}]
    - send: *number
      expect: {error: {kind: refused, code: http_307}}
    - requests: /elsewhere
      count: [0, 0]

- name: a wrong API key is refused
  needs: credentials
  steps:
    - connect: {api_key: wrong}
    - send: *number
      expect: {error: {kind: refused, code: credentials_invalid}}

- name: a dead node is skipped
  needs: network
  numbers: 1
  steps:
    - repeat: [1, 8] # Each client shuffles the URLs.
      steps:
        - connect: {urls: [$dead_url, $url/]}
        - &succeeds
          send: *number
          expect: {ok: {id: "1"}}

- name: a cluster that accepts no connection is unavailable
  needs: network
  steps:
    - connect: {urls: [$dead_url], deadline_ms: 3000}
    - &unavailable
      eventually: # On a busy machine the last, short attempt can time out, which is an unknown outcome.
        send: *number
        expect: {error: {kind: unavailable, code: no_answer}}
        seconds: [1, 6]

- name: Retry-After is awaited
  needs: network
  numbers: 1
  steps:
    - faults:
        - do: respond
          times: 1
          status: 429
          headers: {Retry-After: "1"}
          body: {code: limit_reached, outcome: refused, retryable: true}
    - <<: *succeeds
      seconds: [0.99, 10]

- name: a gateway's 429 is retried after its Retry-After
  needs: network
  numbers: 1
  steps:
    - faults:
        - {do: respond, times: 1, status: 429, headers: {Retry-After: "1"}, body: Too Many Requests}
        - {do: respond, times: 1, status: 429, body: {code: throttled, message: slow down}}
    - <<: *succeeds
      seconds: [0.99, 10]
    - faults: [{do: respond, status: 429, headers: {Retry-After: "600"}}]
    - send: *number
      expect: {error: {kind: unavailable, code: http_429}}
      seconds: [0, 5]

- name: a gateway's 429 that hides a success costs no second number
  needs: network
  numbers: 3
  steps:
    - faults: [&hidden {do: replace_response, times: 2, status: 429}]
    - *succeeds
    # A client may learn from its first response that it needs a key.
    - faults: [{<<: *hidden, times: 1}, {do: forward, times: 1}, {do: replace_response, status: 429, chance: 0.7}]
    - send: {op: generate, namespace: $name, once: true}
      expect: {ok: ["2"]}
    - faults: [{<<: *hidden, match: "transactions$$"}, {<<: *hidden, match: /commit}]
    - send: {op: transaction, reserve: {$name: 1}}
      expect: {}
    - send: {op: return}
      expect: {ok: {state: committed, ids: ["3"]}}

- name: an outcome stays unknown after a gateway's 429
  needs: network
  numbers: 1
  steps:
    - faults: [{do: drop_response, times: 1}, {do: respond, status: 429, headers: {Retry-After: "999999999"}}]
    - send: *number
      expect: {error: {kind: unknown}}
      seconds: [0, 5]
    - faults: []
    - *succeeds

- name: a gateway's 429 is retried soon if its Retry-After is unreadable
  needs: network
  numbers: 1
  steps:
    - faults:
        - {do: respond, times: 1, status: 429, headers: {Retry-After: "99999999999999999999"}}
        - {do: respond, times: 1, status: 429, headers: {Retry-After: "-1"}}
        - {do: respond, times: 1, status: 429, headers: {Retry-After: "Fri, 31 Dec 9999 23:59:59 GMT"}}
    - *succeeds

- name: a node's 429 that is not retryable is final
  needs: network
  steps:
    - faults: [{do: respond, status: 429, body: {code: limit_reached, outcome: refused, retryable: false}}]
    - send: *number
      expect: {error: {kind: refused, code: limit_reached}}
    - requests: /generate
      count: [1, 1]

- name: a Retry-After beyond the deadline ends the call after one round
  needs: network
  steps:
    - faults:
        - do: respond
          status: 503
          headers: {Retry-After: "600"}
          body: {code: draining, outcome: refused, retryable: true}
    - send: *number
      expect: {error: {kind: unavailable, code: draining}}
      seconds: [0, 5]
    - requests: /generate
      count: [3, 3]

- name: broken responses are retried
  needs: network
  numbers: 1
  steps:
    - connect: {deadline_ms: 12000}
    - faults:
        - {do: cut_response, times: 1}
        - {do: replace_response, times: 1, body: <html>Welcome</html>}
        - {do: replace_response, times: 1, body: {}}
        - {do: replace_response, times: 1, status: 504, body: Gateway Timeout}
        - {do: stall_response, times: 1}
    - *succeeds

- name: an outcome stays unknown when a retry is refused
  needs: network
  numbers: 1
  steps:
    - faults:
        - {do: drop_response, times: 1}
        - &refuse {do: respond, status: 401, body: {code: credentials_invalid, outcome: refused, retryable: false}}
    - &unknown
      send: *number
      expect: {error: {kind: unknown}}
    - faults: [{do: replace_response, times: 1, status: 502, body: Bad Gateway}, *refuse]
    - *unknown
    - faults:
        - {do: replace_response, times: 1, status: 503, body: {code: no_quorum, outcome: unknown, retryable: false}}
        - *refuse
    - *unknown

- name: a hidden retry of the HTTP library leaves the outcome unknown
  needs: network
  numbers: 2
  steps:
    - *succeeds # Some libraries repeat a request that has a key if a reused connection breaks.
    - faults: [{do: drop_response, times: 1}, *refuse]
    - send: {op: generate, namespace: $name, idempotency_key: $name}
      expect: {error: {kind: unknown}}

- name: a private CA is trusted only if it is configured
  needs: credentials
  numbers: 1
  steps:
    - connect: {urls: [$tls_url], deadline_ms: 3000}
    - *unavailable
    - requests: /generate
      count: [0, 0]
    - connect: {urls: [$tls_url], ca_file: $ca_file}
    - *succeeds

- name: a slow response within the deadline succeeds
  needs: network
  numbers: 1
  steps:
    - *succeeds
    # Only the first attempt can finish in time.
    - faults: [{do: slow_response, seconds: 2.7}]
    - connect: {deadline_ms: 4000}
    - *succeeds
    - connect: {urls: [$url], deadline_ms: 4000}
    - *succeeds
    - requests: /generate
      count: [3, 9]

# A driver responds with `body` as soon as the body runs. Any other response shows that it was skipped.

- name: the body is skipped for an order that is committed or cancelled
  numbers: 1
  steps:
    - &enter
      send: &order {op: transaction, id: $name, reserve: {$name: 1}}
      expect: {body: $name}
    - &commit
      send: {op: return}
      expect: &committed {ok: {id: $name, state: committed, ids: ["1"]}}
    - &already_committed
      send: *order
      expect: *committed
    - send: {op: cancel_transaction, id: $name}
      expect: {ok: {state: cancelled}}
    - &already_ended
      send: *order
      expect: &ended {error: {kind: refused, code: transaction_ended}}

- name: a failing body voids, and is skipped afterwards
  steps:
    - *enter
    - &throw
      send: {op: throw}
      expect: {error: {kind: body}}
    - send: {op: get_transaction, id: $name}
      expect: {ok: {state: voided}}
    - *already_ended

- name: the body is skipped for an order that was voided before it was opened
  steps:
    - send: {op: get_transaction, id: $name}
      expect: {ok: null}
    - send: {op: void_transaction, id: $name}
      expect: {ok: {state: voided, expires: false}}
    - *already_ended

- name: the body is skipped after a restore, and in a state of a later release
  needs: network
  steps:
    - faults:
        - {do: respond, times: 1, body: &restored {id: $name, state: unknown, opened_at: "2026-01-01T00:00:00Z", reserved: []}}
        - {do: respond, times: 1, body: {<<: *restored, state: added_later, another_field: [1]}}
    - *already_ended
    - *already_ended

- name: an order that is retried after midnight gets its number
  level: 11
  numbers: 1
  steps:
    - send: {<<: *order, date: "2026-01-05"}
      expect: {body: $name}
    - *commit
    - send: {<<: *order, date: "2026-01-06"}
      expect: *committed

- name: an order survives a crash in its body
  needs: other processes
  numbers: 1
  steps:
    - *enter
    - crash: {}
    - *enter
    - *commit

- name: an order whose opening got no response can be retried
  needs: network
  numbers: 1
  steps:
    - &impatient
      connect: {deadline_ms: 4000}
    - faults: [{do: drop_response, match: PUT}]
    - send: *order
      expect: &unknown {error: {kind: unknown}}
    - faults: []
    - connect: {}
    - *enter
    - *commit

- name: a commit whose responses are lost is unknown, and is not voided
  needs: network
  numbers: 1
  steps:
    - *impatient
    - faults: [{do: drop_response, match: /commit}]
    - *enter
    - &unknown_commit
      send: {op: return}
      expect: *unknown
      seconds: [1, 7]
    - requests: /commit
      count: [3, 50] # The client backs off.
    - requests: /void
      count: [0, 0]
    - *already_committed

- name: a commit that arrives after the deadline was reported as unknown
  needs: network
  numbers: 1
  steps:
    - *impatient
    - faults: [{do: hold, match: /commit}]
    - *enter
    - *unknown_commit
    - deliver_held: 200
    - *already_committed

- name: a refused commit is not voided
  needs: network
  numbers: 1
  steps:
    - faults: [{do: respond, match: /commit, times: 1, status: 401, body: {code: credentials_invalid, outcome: refused, retryable: false}}]
    - *enter
    - send: {op: return}
      expect: {error: {kind: refused, code: credentials_invalid}}
    - *enter
    - *commit

- name: a failed void does not hide the error of the body
  needs: network
  steps:
    - *impatient
    - faults: [{do: drop_request, match: /void}]
    - *enter
    - *throw
    - &still_open
      http: GET /v1/transactions/$name
      expect: {state: open}

- name: a stalled worker cannot commit the next attempt
  needs: other processes
  steps:
    - &enter_briefly
      send: {<<: *order, ttl_s: 1}
      expect: {body: $name}
    - &expire
      eventually: {http: GET /v1/transactions/$name, expect: {state: expired}}
    - &reopen
      http: PUT /v1/transactions/$name
      body: {reserve: [{namespace: $name}]}
    - send: {op: return}
      expect: *ended
    - *still_open

- name: a stalled worker cannot void the next attempt
  needs: other processes
  steps: [*enter_briefly, *expire, *reopen, *throw, *still_open]

- name: an expired order runs again as the next attempt
  needs: other processes
  numbers: 1
  steps:
    - *enter_briefly
    - *expire
    - send: {op: return}
      expect: *ended
    - *enter
    - *commit

- name: a transaction without an ID is opened once
  needs: network
  numbers: 2
  steps:
    - faults: [{do: drop_response, times: 2}]
    - send: {op: transaction, reserve: {$name: 2}}
      expect: {}
    - send: {op: return}
      expect: {ok: {state: committed, ids: ["1", "2"]}}
    - http: GET /v1/transactions?state=open&namespace=$name
      expect: {transactions: []}

- name: an interrupted order stays open, and is committed once
  numbers: 1
  steps:
    - *enter
    - &interrupt
      send: {op: interrupt}
      expect: {error: {kind: interrupted}}
    - &reported_open
      send: {op: get_transaction, id: $name}
      expect: {ok: {state: open}}
    - *enter
    - *commit
    - *already_committed

- name: an order can be run again after an error of the client in its body
  needs: network
  destination: {}
  numbers: 1
  steps:
    - faults: # The long Retry-After ends the call before its deadline.
        - {do: replace_response, match: /compensations, times: 1, status: 502, body: Bad Gateway}
        - do: respond
          match: /compensations
          status: 503
          headers: {Retry-After: "600"}
          body: {code: draining, outcome: refused, retryable: true}
    - send: &refundable {<<: *order, compensations: [{url: $receiver, body: {order: 1}}]}
      expect: *unknown
    - send: *refundable
      expect: {error: {kind: unavailable}}
    - faults: [{do: respond, match: /compensations, times: 1, status: 401, body: {code: credentials_invalid, outcome: refused, retryable: false}}]
    - send: *refundable
      expect: {error: {kind: refused, code: credentials_invalid}}
    - requests: /void
      count: [0, 0]
    - {send: *refundable, expect: {body: $name}}
    - *commit

- name: a failing second delivery does not void the shared attempt
  needs: other processes
  level: 10
  numbers: 1
  steps:
    - *reopen
    - *enter
    - *throw
    - &other_worker_commits
      http: POST /v1/transactions/$name/commit
      expect: {state: committed}
    - *already_committed

- name: a failing first delivery does not void the shared attempt
  needs: other processes
  level: 10
  numbers: 1
  steps: [*enter, *reopen, *throw, *other_worker_commits, *already_committed]

- name: a shared attempt can be run again after its body failed
  level: 10
  numbers: 1
  steps: [*enter, *interrupt, *enter, *throw, *reported_open, *enter, *commit]

- name: a body that fails after another worker's commit reports its own error
  needs: other processes
  numbers: 1
  steps: [*enter, *reopen, *other_worker_commits, *throw, *already_committed]

- name: durable requests prefer the leader from the third on
  needs: network
  numbers: 5
  steps:
    - repeat: [1, 3]
      steps:
        - send: {op: generate_for, namespace: $name, ref: order-$i}
          expect: {ok: {id: $i}}
    - {send: {op: transaction, id: $name, reserve: {$name: 1}}, expect: {body: $name}}
    - {send: {op: return}, expect: {ok: {state: committed}}}
    - {send: {op: cancel_document, namespace: $name, ref: order-1, reason: typo}, expect: {ok: {state: cancelled}}}
    - {send: {op: generate, namespace: $name, idempotency_key: $name}, expect: {ok: ["5"]}}
    - requests: ""
      count: [7, 7]
    - at_leader: 5

- name: the preference follows a new leader, and leaves plain requests where they were
  needs: network
  steps:
    - faults:
        - &follower {do: respond, times: 1, headers: {Tidemark-Leader: "false"}, body: {id: "1"}}
        - &leader {do: respond, times: 2, headers: {Tidemark-Leader: "true"}, body: {id: "1"}}
        - *follower
        - *leader
    - &six_refs
      repeat: [1, 6]
      steps:
        - send: {op: generate_for, namespace: $name, ref: order}
          expect: {ok: {id: "1"}}
    - {new_ids: {op: generate, namespace: $name-range}, count: 1}
    - route: abbbcca

- name: no node is preferred if the leader is not among the URLs
  needs: network
  steps:
    - faults: [{<<: *follower, times: 6}]
    - *six_refs
    - route: abcaaa

- name: no node is preferred if the servers don't say who leads
  needs: network
  steps:
    - faults: [{<<: *follower, times: 6, headers: {}}]
    - *six_refs
    - route: aaaaaa

- name: a preferred node that hangs costs one timeout
  needs: network
  steps:
    - connect: {deadline_ms: 6000}
    - faults: [*follower, {do: hold, times: 1}, {<<: *follower, times: 5}]
    - *six_refs
    - route: abacaaa

- name: a preferred node that is over its rate quota is left without a pause
  needs: network
  steps:
    - faults:
        - *follower
        - do: respond
          times: 1
          status: 429
          headers: {Retry-After: "100"}
          body: {code: limit_reached, outcome: refused, retryable: true}
        - {<<: *follower, times: 5}
    - *six_refs
    - route: abacaaa

- name: IDs and batches are distinct strings
  offline: true
  steps:
    - new_ids: {op: generate, namespace: $name-range}
      count: 1
    - new_ids: {op: generate, namespace: $name-range, count: 10000}
      count: 10000

- name: an ID above 2^53 keeps its digits
  steps:
    - http: PUT /v1/namespaces/$name-large
      body: {kind: sequence, mode: monotonic, start: "9007199254740993"}
    - send: {op: generate, namespace: $name-large}
      expect: {ok: ["9007199254740993"]}

- name: all attempts share one idempotency key
  offline: true
  numbers: 2
  steps:
    - faults: [{do: drop_response, times: 2}]
    - &keyed
      send: {op: generate, namespace: $name, idempotency_key: $name}
      expect: {ok: ["1"]}
    - *keyed
    # A client may learn from its first response that it needs a key.
    - faults: [{do: drop_response, times: 1}, {do: forward, times: 1}, {do: drop_response, chance: 0.7}]
    - send: {op: generate, namespace: $name, once: true}
      expect: {ok: ["2"]}

- name: workers share prefetched IDs
  steps:
    - faults: [{do: drop_response, times: 1}, {do: duplicate, times: 1}]
    - new_ids: {op: prefetch, namespace: $name-range, workers: 8, count: 500}
      count: 4000
    - requests: /generate
      count: [2, 400]

- name: a gapless sequence is not prefetched
  steps:
    - send: {op: prefetch, namespace: $name, workers: 1, count: 1}
      expect: {error: {kind: refused, code: idempotency_key_required}}

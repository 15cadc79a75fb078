- name: IDs and batches are distinct strings
  steps:
    - new_ids: {op: generate, namespace: $name-range}
      count: 1
    - new_ids: {op: generate, namespace: $name-range, count: 10000}
      count: 10000

- name: an ID above 2^53 keeps its digits
  needs: rules
  steps:
    - http: PUT /v1/namespaces/$name-large
      body: {kind: sequence, mode: monotonic, start: "9007199254740993"}
    - send: {op: generate, namespace: $name-large}
      expect: {ok: ["9007199254740993"]}

- name: all attempts share one idempotency key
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

- name: an empty ref is invalid
  steps:
    - send: {op: generate_for, namespace: $name, ref: ""}
      expect: &invalid {error: {kind: invalid}}
    - send: {op: find_document, namespace: $name, ref: ""}
      expect: *invalid
    - send: {op: get_transaction, id: ""}
      expect: *invalid

- name: an empty idempotency key or transaction ID is invalid
  except: [go] # An empty field of a struct is absent.
  steps:
    - send: {op: generate, namespace: $name, idempotency_key: ""}
      expect: *invalid
    - send: {op: transaction, id: "", reserve: {$name: 1}}
      expect: *invalid

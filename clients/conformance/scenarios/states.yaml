# What a node remembers between requests, a fake must remember too.

- name: "states: the series a, b, a count 1, 1, 2"
  level: 14
  namespaces:
    $name-chat: {kind: sequence, series_counter: unprinted}
  steps:
    - {send: &next {op: generate, namespace: $name-chat, series: a}, expect: {ok: ["1"]}}
    - {send: {<<: *next, series: b}, expect: {ok: ["1"]}}
    - {send: *next, expect: {ok: ["2"]}}
    - each: [{op: generate_for, ref: a}, {op: list_documents, page_size: 1, series: a}, {op: transaction, items: [{namespace: $name-chat, series: a}]}]
      send: {namespace: $name-chat}
      expect: &wrong_kind {error: {code: wrong_kind}}

- name: "states: a namespace has series from the opening of a transaction on"
  namespaces:
    $name-shops: {kind: sequence, mode: gapless, template: "{series}-{seq}"}
  steps:
    - send: {op: transaction, id: $name, items: [&a {namespace: $name-shops, series: a}, {<<: *a, series: b}, *a]}
      expect: &body {body: $name}
    - &interrupt {send: {op: interrupt}, expect: {error: {kind: interrupted}}}
    - send: {op: generate_for, namespace: $name-shops, ref: a}
      expect: &series_invalid {error: {code: series_invalid}}
    - send: &commit {op: commit_transaction, id: $name}
      expect: {ok: {ids: [a-1, b-1, a-2]}}
    - send: {op: list_documents, namespace: $name-shops, page_size: 1, series: a}
      expect: {ok: [{id: a-1}, {id: a-2}]}

- name: "states: UUIDs increase, and have no dates, series or documents for keys"
  steps:
    - uuids: {op: generate, namespace: default, count: 200}
    - send: {op: generate, namespace: default, count: 101, idempotency_key: $name}
      expect: {error: {code: not_repeatable}}
    - {send: {op: generate, namespace: default, series: a}, expect: *series_invalid}
    - {send: {op: transaction, reserve: {default: 1}, date: "2026-01-05"}, expect: *wrong_kind}
    - uuids: {op: generate, namespace: default, count: 100, idempotency_key: $name}
    - {send: {op: list_documents, namespace: default, page_size: 1}, expect: {ok: []}}

- name: "states: a timestamp is a document only with a ref"
  level: 14
  namespaces:
    $name-clock: {kind: timestamp}
  steps:
    - {send: {op: peek, namespace: $name-clock}, expect: {ok: "0"}}
    - timestamps: [{op: generate, namespace: $name-clock}, {op: generate, namespace: $name-clock, idempotency_key: $name}]
    - {send: {op: generate_for, namespace: $name-clock, ref: a}, expect: {ok: {}}}
    - {send: {op: list_documents, namespace: $name-clock, page_size: 9}, expect: {ok: [{ref: a}]}}

- name: "states: a key is replayed with or without a count of 1"
  numbers: 1
  steps:
    - each: [{}, {count: 1}]
      send: &keyed {op: generate, namespace: $name, idempotency_key: $name}
      expect: {ok: ["1"]}
    - each: [{count: 2}, {namespace: $name-range}]
      send: *keyed
      expect: &reused {error: {kind: refused, code: idempotency_key_reused}}

- name: "states: a correction names one document, in its own or another namespace"
  numbers: 2
  steps:
    - each: [{namespace: $name}, {namespace: $name-range}]
      send: {op: generate_for, ref: sale}
      expect: {ok: {id: "1"}}
    - send: &refund {op: generate_for, namespace: $name, ref: refund, corrects: "9"}
      expect: {error: {code: document_not_found}}
    - each: [{corrects: "01"}, {corrects: " 1"}, {corrects: "1", corrects_namespace: $name}]
      send: *refund
      expect: {ok: {id: "2"}}
    - each: [{corrects: "9"}, {corrects: "1", corrects_namespace: $name-range}]
      send: *refund
      expect: {error: {code: ref_conflict}}
    - {send: {op: generate_for, namespace: $name, ref: refund, series: a}, expect: *series_invalid}
    - send: {op: find_document, namespace: $name, ref: refund}
      expect: {ok: {corrects: "1", corrects_namespace: ""}}
    - send: {<<: *refund, namespace: $name-range, corrects: "2", corrects_namespace: $name}
      expect: {ok: {}}
    - send: {op: find_document, namespace: $name-range, ref: refund}
      expect: {ok: {corrects: "2", corrects_namespace: $name}}
    - send: {op: find_document, namespace: $name, ref: sale}
      expect: {ok: {corrected_by: ["2"]}}

- name: "states: a correction is a document"
  except: [python, python-async] # Only its calls for a ref take `corrects`.
  numbers: 1
  steps:
    - {send: {op: generate_for, namespace: $name, ref: sale}, expect: {ok: {id: "1"}}}
    - each: [{namespace: $name}, {namespace: default, idempotency_key: $name}]
      send: {op: generate, corrects: "1", corrects_namespace: $name}
      expect: {error: {code: request_invalid}}

- name: "states: a retry of a transaction has the same items"
  level: 11
  numbers: 2
  steps:
    - {send: {op: generate_for, namespace: $name, ref: sale}, expect: {ok: {id: "1"}}}
    - send: &order {op: transaction, id: $name, items: [&item {namespace: $name, corrects: "1", date: "2026-01-05"}]}
      expect: *body
    - *interrupt
    - each:
        - {items: []}
        - {items: [*item, *item]}
        - {items: [{<<: *item, count: 2}]}
        - {items: [{<<: *item, number_at: reserve}]}
        - {items: [{namespace: $name-range}]}
      send: *order
      expect: *reused
    - send: {<<: *order, ttl_s: 60, items: [{namespace: $name, count: 1, date: "2026-01-06"}]}
      expect: *body
    - {send: {op: return}, expect: {ok: {ids: ["2"], expires: false}}}
    - send: {op: list_documents, namespace: $name, page_size: 9, from: "2026-01-05", to: "2026-01-05"}
      expect: {ok: [{id: "2", corrects: "1"}]}

- name: "states: a retry of a transaction has the same note"
  except: [python, python-async] # Its transactions have no note.
  steps:
    - send: {op: transaction, id: $name, ref: "${longest_name}x"}
      expect: {error: {code: request_invalid}}
    - {send: {op: transaction, id: $name, ref: $longest_name}, expect: *body}
    - *interrupt
    - {send: {op: transaction, id: $name, ref: another}, expect: *reused}

- name: "states: a transaction ends once"
  numbers: 1
  steps:
    - each: [{op: commit_transaction}, {op: cancel_transaction}]
      send: {id: $name}
      expect: {error: {code: transaction_not_found}}
    - {send: &one {op: transaction, id: $name, reserve: {$name: 1}}, expect: *body}
    - *interrupt
    - {send: &get {op: get_transaction, id: $name}, expect: {ok: {ids: [], expires: true}}}
    - send: &cancel {op: cancel_transaction, id: $name}
      expect: &ended {error: {kind: refused, code: transaction_ended}}
    - {each: [{}, {}], send: *commit, expect: {ok: {state: committed, ids: ["1"]}}}
    - {send: &void {op: void_transaction, id: $name}, expect: *ended}
    - each: [{reason: returned}, {reason: another}]
      send: *cancel
      expect: {ok: {state: cancelled, reason: returned}}
    - {each: [*commit, *void], send: {}, expect: *ended}

- name: "states: a transaction expires, and its early number is not used again"
  steps:
    - send: &early {op: transaction, id: $name, items: [{namespace: $name-range, number_at: reserve}], ttl_s: 1}
      expect: *body
    - *interrupt
    - eventually: {send: *get, expect: {ok: {state: expired, ids: ["1"], expires: false}}}
    - {send: *commit, expect: *ended}
    - {send: {<<: *early, ttl_s: 600}, expect: *body}
    - *interrupt
    - {each: [*commit, *void], send: {}, expect: *ended} # They lack the attempt.
    - {send: {<<: *early, ttl_s: 600}, expect: *body}
    - {send: {op: return}, expect: {ok: {state: committed, ids: ["2"]}}}

- name: "states: only the sole document of a transaction is cancelled by its ID"
  numbers: 3
  steps:
    - {send: *one, expect: *body}
    - {send: {op: return}, expect: {ok: {ids: ["1"]}}}
    - send: &by_id {op: cancel_document, namespace: $name, id: "1", reason: typo}
      expect: {ok: {state: cancelled, reason: typo}}
    - {send: *get, expect: {ok: {state: cancelled, reason: typo}}}
    - {send: {op: transaction, id: $name-2, reserve: {$name: 2}}, expect: {body: $name-2}}
    - {send: {op: return}, expect: {ok: {ids: ["2", "3"]}}}
    - {send: {<<: *by_id, id: "2"}, expect: {error: {code: part_of_transaction}}}
    - {send: {<<: *cancel, id: $name-2, reason: returned}, expect: {ok: {state: cancelled}}}
    - {send: {<<: *by_id, id: "2"}, expect: {ok: {state: cancelled, reason: returned}}}
    - {send: {<<: *by_id, id: "4"}, expect: {error: {code: document_not_found}}}
    - {send: {<<: *by_id, id: $longest_name}, expect: {error: {code: request_invalid}}}

# What a node refuses, a fake must refuse with the same code. Each limit is also tried at its edge.

- name: "limits: the name of a namespace or lease"
  namespaces:
    $longest_namespace: {kind: sequence}
  steps:
    - each: [{namespace: Invoices}, {namespace: _a}, {namespace: a b}, {namespace: "a\n"}, {namespace: "${longest_namespace}x"}]
      send: {op: generate}
      expect: &invalid {error: {code: request_invalid}}
    - each:
        - {op: peek}
        - {op: find_document, ref: a}
        - {op: cancel_document, ref: a, reason: typo}
        - {op: list_documents, page_size: 1}
        - {op: last_in_series, names: [a]}
        - {op: next_in_series, name: a}
        - {op: transaction, reserve: {Invoices: 1}}
        - {op: acquire_lease, name: "Nightly:report", ttl_s: 30}
      send: {namespace: Invoices}
      expect: *invalid
    - each: [{op: peek, namespace: a/b}, {op: transaction, id: 2026/1}, {op: acquire_lease, name: jobs/report, ttl_s: 30}]
      send: {}
      expect: {error: {code: path_not_found}}
    - send: {op: generate, namespace: $longest_namespace}
      expect: {ok: [...]}

- name: "limits: the fields of a request for IDs"
  numbers: 2
  steps:
    - each:
        - {ref: "${longest_name}x"}
        - {ref: $128_emoji}
        - {date: "1970-12-31"}
        - {date: "9999-01-01"}
        - {corrects: " "}
        - {corrects: $longest_name}
        - {corrects: "1", corrects_namespace: Invoices}
      send: {op: generate_for, namespace: $name, ref: a}
      expect: *invalid
    - each: [{count: 10001}, {count: -1}, {idempotency_key: "${longest_name}x"}]
      send: {op: generate, namespace: $name-range}
      expect: *invalid
    - send: {op: generate_for, namespace: $name, ref: $longest_name, date: "1971-01-01"}
      expect: {ok: {id: "1"}}
    - send: {op: generate, namespace: $name, idempotency_key: "${name}-1"}
      expect: {ok: ["2"]}

- name: "limits: an empty series is not an absent one"
  except: [go] # An empty field of a struct is absent.
  steps:
    - send: {op: generate, namespace: $name-range, series: ""}
      expect: &series_invalid {error: {code: series_invalid}}

- name: "limits: a date exists"
  except: [java, python, python-async] # Their dates are typed.
  steps:
    - each: [{date: "2026-02-30"}, {date: 30.11.2026}, {date: "2026-11-30T10:00:00Z"}]
      send: {op: generate_for, namespace: $name, ref: a}
      expect: *invalid
    - send: {op: list_documents, namespace: $name, page_size: 1, from: yesterday}
      expect: *invalid

- name: "limits: text is not cut inside a character"
  except: [python, python-async, go] # They never send such text.
  steps:
    - send: {op: generate_for, namespace: $name, ref: "\ud83d"}
      expect: {error: {code: request_malformed}}

- name: "limits: the key of a transaction"
  except: [java] # Its keys are random.
  numbers: 1
  steps:
    - send: {op: transaction, idempotency_key: "${longest_name}x"}
      expect: *invalid
    - send: &keyed {op: transaction, idempotency_key: $name, reserve: {$name: 1}}
      expect: {}
    - {send: {op: return}, expect: &first {ok: {ids: ["1"]}}}
    - {send: {<<: *keyed, ttl_s: 60}, expect: *first}
    - {send: {<<: *keyed, reserve: {$name: 2}}, expect: {error: {code: idempotency_key_reused}}}

- name: "limits: the fields of a transaction"
  numbers: 1016
  steps:
    - each:
        - {id: a b}
        - {id: "${longest_id}x"}
        - {ttl_s: 2592001}
        - {items: $too_many_items}
        - {items: [{namespace: $name, count: 1001}]}
        - {items: [{namespace: $name, series: ann@example.com}]}
        - {items: [{namespace: $name, date: "1970-12-31"}]}
      send: {op: transaction, id: $name}
      expect: *invalid
    - each: [{op: get_transaction}, {op: commit_transaction}, {op: void_transaction}, {op: cancel_transaction}]
      send: {id: "order:1"}
      expect: *invalid
    - send: {op: transaction, id: $name, reserve: {default: 101}}
      expect: {error: {code: rule_invalid}}
    - send: {op: transaction, id: $longest_id, items: $most_items, ttl_s: 2592000}
      expect: {body: $longest_id}
    - &commit {send: {op: return}, expect: {ok: {state: committed}}}
    - send: {op: transaction, id: $name, reserve: {$name: 1000}}
      expect: {body: $name}
    - *commit

- name: "limits: a reason is short and not blank"
  numbers: 1
  steps:
    - send: {op: generate_for, namespace: $name, ref: a}
      expect: {ok: {id: "1"}}
    - each: &reasons [{reason: " "}, {reason: "${longest_name}x"}]
      send: &cancel {op: cancel_document, namespace: $name, ref: a}
      expect: *invalid
    - {each: *reasons, send: {op: void_transaction, id: $name}, expect: *invalid}
    - {each: *reasons, send: {op: cancel_transaction, id: $name}, expect: *invalid}
    - each: [{reason: $longest_name}, {reason: another}]
      send: *cancel
      expect: {ok: {state: cancelled, reason: $longest_name}}

- name: "limits: the filters of a list"
  steps:
    - each: [{page_size: 1001}, {page_size: -1}, {from: "2026-01-02", to: "2026-01-01"}]
      send: &list {op: list_documents, namespace: $name, page_size: 1000}
      expect: *invalid
    - send: {op: generate, namespace: $name-range}
      expect: {ok: [...]}
    - each: [{namespace: $name-range, series: a}, {series: ann@example.com}]
      send: *list
      expect: *series_invalid
    - {send: *list, expect: {ok: []}}

- name: "limits: the URL, size and number of compensations"
  destination: {}
  steps:
    - each:
        - {compensations: [{url: /undo, raw_body: a}]}
        - {compensations: [{url: "ftp://127.0.0.1/undo", raw_body: a}]}
        - {compensations: [{url: "http://ann:secret@127.0.0.1/undo", raw_body: a}]}
        - {compensations: [{url: "http://127.0.0.1:65536/undo", raw_body: a}]}
        - {compensations: [{url: "$receiver/../a", raw_body: a}]}
        - {compensations: [{url: "$receiver/a b", raw_body: a}]}
        - {compensations: [{url: "$receiver#a", raw_body: a}]}
        - {compensations: [{url: "$receiver/$longest_name$longest_name", raw_body: a}]}
        - {compensations: [{url: $receiver, raw_body: "${longest_body}x"}]}
        - {compensations: [{url: $receiver, body: {a: $longest_body}}]}
      send: &order {op: transaction, id: $name}
      expect: *invalid
    - repeat: [1, 15]
      steps:
        - send: {<<: *order, compensations: [{url: "$receiver?step=$i", raw_body: a}]}
          expect: {body: $name}
        - {send: {op: interrupt}, expect: {error: {kind: interrupted}}}
    - send: {<<: *order, compensations: [&largest {url: $receiver, raw_body: $longest_body}, {url: $receiver, raw_body: a}]}
      expect: &limit_reached {error: {kind: refused, code: limit_reached}}
    - send: {<<: *order, compensations: [*largest]}
      expect: {body: $name}
    - *commit

- name: "limits: a document has up to 100 corrections, counting open transactions"
  numbers: 101
  steps:
    - send: {op: generate_for, namespace: $name, ref: sale}
      expect: {ok: {id: "1"}}
    - send: {<<: *order, items: [&half {namespace: $name, count: 50, corrects: "1"}, {<<: *half, count: 51}]}
      expect: *limit_reached
    - send: {<<: *order, items: [*half, *half]}
      expect: {body: $name}
    - {send: {op: interrupt}, expect: {error: {kind: interrupted}}}
    - &one_more
      send: {op: generate_for, namespace: $name, ref: refund, corrects: "1"}
      expect: *limit_reached
    - send: {op: commit_transaction, id: $name}
      expect: {ok: {state: committed}}
    - *one_more

- name: "limits: a lease lasts up to a day, and has one holder"
  steps:
    - send: &acquire {op: acquire_lease, name: $name, ttl_s: 86401}
      expect: *invalid
    - repeat: [1, 2]
      steps:
        - {send: {<<: *acquire, ttl_s: 86400}, expect: {ok: {}}}
        - {send: {<<: *acquire, ttl_s: 30}, expect: {error: {code: lease_held}}}
        - {send: {op: release_lease, name: $name}, expect: {ok: null}}

- name: a document is found, corrected and cancelled
  numbers: 2
  steps:
    - send: &find {op: find_document, namespace: $name, ref: &ref "Müller & Co/7 +50%?#"}
      expect: {ok: null}
    - send: &number {op: generate_for, namespace: $name, ref: *ref}
      expect: {ok: {id: "1", cancelled: false}}
    - send: *find
      expect: {ok: {id: "1", ref: *ref, state: issued}}
    - send: {op: generate_for, namespace: $name, ref: refund, corrects: "1"}
      expect: {ok: {id: "2"}}
    - send: {op: generate_for, namespace: $name, ref: refund}
      expect: {ok: {id: "2"}}
    - send: {op: generate_for, namespace: $name, ref: refund, corrects: "2"}
      expect: {error: {kind: refused, code: ref_conflict}}
    - send: {op: find_document, namespace: $name, ref: refund}
      expect: {ok: {corrects: "1"}}
    - faults: [{do: drop_response, times: 1}]
    - send: {op: cancel_document, namespace: $name, ref: *ref, reason: sent back}
      expect: {ok: {id: "1", state: cancelled}}
    - send: *number
      expect: {ok: {id: "1", cancelled: true}}
    - send: {op: list_documents, namespace: $name, page_size: 10, state: cancelled}
      expect: {ok: [{id: "1"}]}

- name: a ref is not interpreted as a path
  numbers: 1
  steps:
    - send: {<<: *number, ref: a}
      expect: {ok: {id: "1"}}
    - {send: {<<: *find, ref: b/../a}, expect: {ok: null}}
    - {send: {<<: *find, ref: "%61"}, expect: {ok: null}}
    - {send: {<<: *find, ref: "a?b"}, expect: {ok: null}}
    - {send: {<<: *find, ref: "a;b"}, expect: {ok: null}}

- name: a credit note has its own namespace, series and date
  needs: rules
  numbers: 1
  steps:
    - http: PUT /v1/namespaces/$name-credits
      body: {kind: sequence, mode: gapless, template: "{series}/{seq:3}"}
    - send: *number
      expect: {ok: {id: "1"}}
    - send: {op: generate_for, namespace: $name-credits, ref: a, series: CN, date: "2026-01-05", corrects: "1", corrects_namespace: $name}
      expect: {ok: {id: CN/001}}
    - http: GET /v1/namespaces/$name-credits/refs/a
      expect: {date: "2026-01-05", corrects: "1", corrects_namespace: $name}

- name: iteration returns each document once
  numbers: 5
  steps:
    - send: {op: generate, namespace: $name, count: 5, idempotency_key: $name}
      expect: {ok: ["1", "2", "3", "4", "5"]}
    - faults: [{do: cut_response, match: page_token, times: 1}]
    - send: &list {op: list_documents, namespace: $name, page_size: 2}
      expect: {ok: [{id: "1"}, {id: "2"}, {id: "3"}, {id: "4"}, {id: "5"}]}

- name: iteration continues past an empty page
  needs: network
  steps:
    - faults:
        - {do: respond, times: 1, body: {documents: [], next_page_token: more}}
        - do: respond
          match: page_token=more
          body: {documents: [{id: "7", state: issued, corrected_by: [], corrections: []}], next_page_token: null}
    - send: *list
      expect: {ok: [{id: "7"}]}

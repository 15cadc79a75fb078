# The calls that a cluster serves and a fake refuses. `except` names the clients that lack the call.

- name: "unsupported: periods"
  namespaces:
    $name-yearly: {kind: sequence, reset: yearly, template: "{date:yyyy}-{seq}"}
  steps:
    - unsupported: periods
      send: {op: list_documents, namespace: $name-yearly, page_size: 1, period: "2026"}
      expect: {ok: []}

- name: "unsupported: formats other than uuid7"
  except: [python, python-async, typescript]
  steps:
    - unsupported: the format ulid
      send: {op: generate, format: ulid}
      expect: {ok: [...]}
    - uuids: {op: generate, format: uuid}
    - uuids: {op: generate, format: uuid7}
    - send: {op: generate, format: uuid7, series: a}
      expect: {error: {code: request_invalid}}

- name: "unsupported: decoding, and moving in from another system"
  except: [python, python-async, typescript, go]
  namespaces:
    $name-old: {kind: sequence, mode: gapless}
  steps:
    - unsupported: imports
      send: {op: import_document, namespace: $name-old, id: "1"}
      expect: {ok: null}
    - unsupported: continueAfter
      send: {op: continue_after, namespace: $name-old, id: "5"}
      expect: {ok: null}
    - unsupported: decoding
      send: {op: decode, namespace: $name-old, id: "1"}
      expect: {ok: null}
    - unsupported: resume
      send: {op: resume, namespace: $name-old, id: "5"}
      expect: {ok: null}

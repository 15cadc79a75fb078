- name: "counters: each unprinted series counts separately"
  level: 14
  namespaces: &chat
    $name-chat: {kind: sequence, series_counter: unprinted}
  steps:
    - send: {op: next_in_series, namespace: $name-chat, name: ann@example.com}
      expect: {ok: "1"}
    - send: {op: next_in_each_series, namespace: $name-chat, names: [b, ann@example.com, b, $longest_name]}
      expect: {ok: ["1", "2", "2", "1"]}
    - send: {op: generate, namespace: $name-chat, series: b, count: 2}
      expect: {ok: ["3", "4"]}
    - send: {op: last_in_series, namespace: $name-chat, names: [b, unused, ann@example.com, b]}
      expect: {ok: ["4", null, "2", "4"]}
    - send: {op: next_in_each_series, namespace: $name-chat, names: $most_names}
      expect: {ok: $thousand_ones}
    - send: {op: last_in_series, namespace: $name-chat, names: $most_names}
      expect: {ok: $thousand_ones}

- name: "counters: retries skip no number of a series"
  level: 14
  namespaces: *chat
  steps:
    - faults: [{do: drop_response, times: 2}, {do: duplicate, times: 1}]
    - send: {op: next_in_series, namespace: $name-chat, name: a}
      expect: {ok: "1"}
    - faults: [{do: drop_response, times: 1}, {do: replace_response, times: 1, body: {}}]
    - send: {op: next_in_each_series, namespace: $name-chat, names: [a, b]}
      expect: {ok: ["2", "1"]}
    - repeat: [1, 2]
      steps:
        - send: {op: next_in_each_series, namespace: $name-chat, names: [a, b], idempotency_key: $name}
          expect: {ok: ["3", "2"]}
        - send: {op: next_in_series, namespace: $name-chat, name: a, idempotency_key: $name-2}
          expect: {ok: "4"}
    - send: {op: next_in_each_series, namespace: $name-chat, names: [b, a], idempotency_key: $name}
      expect: {error: {kind: refused, code: idempotency_key_reused}}
    - faults: [{do: replace_response, times: 1, body: {}}]
    - send: {op: last_in_series, namespace: $name-chat, names: [a, b]}
      expect: {ok: ["4", "2"]}

- name: "counters: a deleted series is not read, and continues if it is used again"
  level: 14
  namespaces: *chat
  steps:
    - send: {op: next_in_each_series, namespace: $name-chat, names: &names ["a/ü +%41?", "..", kept]}
      expect: {ok: ["1", "1", "1"]}
    - faults: [{do: replace_response, times: 1, body: {}}, {do: drop_response, times: 1}]
    - send: {op: delete_series, namespace: $name-chat, name: "a/ü +%41?"}
      expect: {ok: null}
    - send: {op: delete_series, namespace: $name-chat, name: ".."}
      expect: {ok: null}
    - send: {op: delete_series, namespace: $name-chat, name: unused}
      expect: {ok: null}
    - send: {op: last_in_series, namespace: $name-chat, names: *names}
      expect: {ok: [null, null, "1"]}
    - send: {op: next_in_each_series, namespace: $name-chat, names: *names}
      expect: {ok: ["2", "2", "2"]}
    - send: {op: last_in_series, namespace: $name-chat, names: *names}
      expect: {ok: ["2", "2", "2"]}

- name: "counters: a bad request for series takes no number"
  level: 14
  namespaces: *chat
  steps:
    - send: {op: generate, namespace: $name-chat}
      expect: &series_invalid {error: {kind: refused, code: series_invalid}}
    - send: {op: next_in_each_series, namespace: $name-chat, names: []}
      expect: *series_invalid
    - send: {op: next_in_each_series, namespace: $name-chat, names: ["1", ""]}
      expect: *series_invalid
    - send: {op: next_in_each_series, namespace: $name-chat, names: ["1", "${longest_name}x"]}
      expect: *series_invalid
    - send: {op: next_in_each_series, namespace: $name-chat, names: $too_many_names}
      expect: *series_invalid
    - send: {op: last_in_series, namespace: $name-chat, names: $too_many_names}
      expect: *series_invalid
    - send: {op: next_in_series, namespace: $name-range, name: "1"}
      expect: *series_invalid
    - send: {op: last_in_series, namespace: $name-range, names: ["1"]}
      expect: *series_invalid
    - send: {op: delete_series, namespace: $name-range, name: "1"}
      expect: *series_invalid
    - send: {op: generate_for, namespace: $name-chat, series: "1", ref: a}
      expect: &wrong_kind {error: {kind: refused, code: wrong_kind}}
    - send: {op: transaction, reserve: {$name-chat: 1}}
      expect: *series_invalid
    - send: {op: peek, namespace: $name-chat}
      expect: *wrong_kind
    - send: {op: delete_series, namespace: $name-chat, name: ""}
      expect: *series_invalid
    - send: {op: next_in_series, namespace: $name-chat, name: "1"}
      expect: {ok: "1"}

- name: "counters: each printed series counts separately"
  namespaces:
    $name-shops: {kind: sequence, mode: gapless, template: "{series}-{seq}"}
  steps:
    - repeat: [1, 2]
      steps:
        - send: {op: generate_for, namespace: $name-shops, series: a, ref: a$i}
          expect: {ok: {id: a-$i}}
        - send: {op: generate_for, namespace: $name-shops, series: b, ref: b$i}
          expect: {ok: {id: b-$i}}
    - send: {op: generate_for, namespace: $name-shops, series: ann@example.com, ref: c}
      expect: *series_invalid
    - send: {op: generate_for, namespace: $name-shops, ref: c}
      expect: *series_invalid

- name: "counters: reading a plain one takes no number"
  level: 13
  namespaces:
    $name-plain: {kind: sequence, mode: monotonic}
  steps:
    - faults: [{do: replace_response, times: 1, body: {}}]
    - repeat: [1, 2]
      steps:
        - send: {op: peek, namespace: $name-plain}
          expect: {ok: $i}
        - send: {op: generate, namespace: $name-plain}
          expect: {ok: [$i]}
    - send: {op: generate, namespace: $name-plain, series: a}
      expect: *series_invalid
    - send: {op: peek, namespace: default}
      expect: *wrong_kind

- name: "counters: timestamps increase, and carry the time"
  level: 14
  namespaces:
    $name-clock: {kind: timestamp}
  steps:
    - faults: [{do: drop_response, times: 1}]
    - timestamps:
        - {op: generate, namespace: $name-clock}
        - {op: generate, namespace: $name-clock, count: 1000}
        - {op: generate, namespace: $name-clock, idempotency_key: $name}
        - {op: generate, namespace: $name-clock}
    - send: {op: generate_for, namespace: $name-clock, ref: a}
      expect: {ok: {cancelled: false}}
      save: id
    - send: {op: generate_for, namespace: $name-clock, ref: a}
      expect: {ok: {id: $id}}
    - send: {op: generate_for, namespace: $name-clock, ref: b, date: "2026-01-05"}
      expect: *wrong_kind
    - send: {op: generate, namespace: $name-clock, count: 101, idempotency_key: $name-2}
      expect: {error: {kind: refused, code: not_repeatable}}
    - send: {op: time_of, id: "9223372036854775807"}
      expect: {ok: 35184372088831}
    - send: {op: time_of, id: "9223372036854775808"}
      expect: &invalid {error: {kind: invalid}}
    - send: {op: time_of, id: "-1"}
      expect: *invalid

- name: a compensation is registered once, and its webhook is verified
  needs: webhooks
  destination: {secret: $secret}
  steps:
    - faults: [{do: drop_response, match: /compensations, times: 1}]
    - send: {op: transaction, id: $name, compensations: [{url: $receiver, body: {order: 1}}]}
      expect: {body: $name}
    - requests: /compensations .*"attempt"
      count: [2, 10]
    - send: {op: throw}
      expect: {error: {kind: body}}
    - eventually:
        http: GET /v1/compensations?transaction=$name
        expect: {compensations: [{state: done}]}
    - webhook: &body '{"order":1}'
    - send: &verify {op: verify_webhook, secret: $secret, headers: $headers, body: *body}
      expect: {ok: true}
    - send: {<<: *verify, body: '{"order":2}'}
      expect: {ok: false}

- name: a webhook needs one matching signature and a recent timestamp
  needs: webhooks
  steps:
    - {sign: *body, age_s: 200}
    - {send: *verify, expect: {ok: true}}
    - {sign: *body, age_s: 400}
    - {send: *verify, expect: {ok: false}}
    - {sign: *body, age_s: -400}
    - {send: *verify, expect: {ok: false}}
    - send: {<<: *verify, headers: {}}
      expect: {ok: false}
    - send: {<<: *verify, headers: {webhook-id: a, webhook-timestamp: soon, webhook-signature: "v1,!"}}
      expect: {ok: false}

- name: a body of ready JSON is delivered as it is
  needs: webhooks
  destination: {}
  steps:
    - send: {op: transaction, id: $name, compensations: [{url: $receiver, raw_body: *body}]}
      expect: {body: $name}
    - send: {op: throw}
      expect: {error: {kind: body}}
    - eventually:
        http: GET /v1/compensations?transaction=$name
        expect: {compensations: [{state: done}]}
    - webhook: *body

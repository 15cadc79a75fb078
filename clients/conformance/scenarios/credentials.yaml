- name: a rejected token is refreshed
  needs: credentials
  numbers: 1
  steps:
    - connect: {tokens: [expired, $key]}
    - &succeeds
      send: &number {op: generate_for, namespace: $name, ref: a}
      expect: {ok: {id: "1"}}

- name: a token is refreshed once in a call
  needs: credentials
  numbers: 1
  steps:
    - connect: {tokens: [expired, revoked, $key]}
    - &refused
      send: *number
      expect: {error: {kind: refused, code: credentials_invalid}}
    - requests: /generate
      count: [2, 2]
    - *succeeds

- name: an unchanged token is not sent again
  needs: credentials
  steps:
    - connect: {tokens: [expired]}
    - *refused
    - requests: /generate
      count: [1, 1]

- name: each call asks for the token
  needs: credentials
  numbers: 1
  steps:
    - connect: {tokens: [$key, revoked]}
    - *succeeds
    - *refused

- name: a token that expires during the body is refreshed for the commit
  needs: credentials
  numbers: 1
  steps:
    - connect: {tokens: [$key, expired, $key]}
    - send: {op: transaction, id: $name, reserve: {$name: 1}}
      expect: {body: $name}
    - send: {op: return}
      expect: {ok: {state: committed, ids: ["1"]}}

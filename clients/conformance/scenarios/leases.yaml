- name: a lease outlives its ttl until it is released
  needs: other processes
  steps:
    - faults: [{do: drop_response, times: 1}]
    - &acquire
      send: {op: acquire_lease, name: $name, ttl_s: 5}
      expect: {ok: {}}
      save: token
    - http: GET /v1/leases/$name?token=$token&wait=6s
      expect: {token: $token}
    - send: &held {op: lease_held, name: $name}
      expect: {ok: true}
    - send: {op: release_lease, name: $name}
      expect: {ok: null}
    - http: PUT /v1/leases/$name
      body: {holder: another}
    - send: {op: acquire_lease, name: $name, ttl_s: 5}
      expect: {error: {kind: refused, code: lease_held}}

- name: a lease that cannot be renewed is lost before another holder gets it
  needs: network
  steps:
    - *acquire
    - faults: [{do: hold}]
    - eventually: {http: PUT /v1/leases/$name, body: {holder: another}}
    - &lost {send: *held, expect: {ok: false}}

- name: a lease is lost if its token changes
  needs: other processes
  steps:
    - *acquire
    - http: DELETE /v1/leases/$name?token=$token
    - eventually: *lost

- name: every order gets the next number while the leader is killed during a commit
  needs: network
  exclusive: true
  numbers: 30
  steps:
    - &faulty_network
      faults:
        - {do: drop_request, chance: 0.1}
        - {do: drop_response, chance: 0.15}
        - {do: cut_response, chance: 0.1}
        - {do: duplicate, chance: 0.3}
        - {do: delay, chance: 0.2}
    - repeat: [1, 14]
      steps: &order
        - send: {op: transaction, id: $name-$i, reserve: {$name: 1}}
          expect: {body: $name-$i}
        - send: {op: return}
          expect: {ok: {state: committed, ids: [$i]}}
    - faults: [{do: kill_leader, match: /commit, times: 1}, {do: duplicate, chance: 0.3}, {do: drop_response, chance: 0.2}]
    - {repeat: [15, 15], steps: *order}
    - nodes_running: 2
    - *faulty_network
    - {repeat: [16, 30], steps: *order}

- name: no ID is lost or repeated while the leader is killed during a request for one
  needs: network
  exclusive: true
  numbers: 30
  steps:
    - *faulty_network
    - repeat: [1, 14]
      steps:
        - send: {op: generate, namespace: $name, once: true}
          expect: {ok: [$i]}
        - &batch
          new_ids: {op: generate, namespace: $name-range, count: 500}
          count: 500
    - faults: [{do: kill_leader, times: 1}, {do: duplicate, chance: 0.3}, {do: drop_response, chance: 0.2}]
    - repeat: [15, 30]
      steps:
        - send: {op: generate_for, namespace: $name, ref: order-$i}
          expect: {ok: {id: $i}}
        - *batch
    - nodes_running: 2

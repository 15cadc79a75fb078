- name: workers share prefetched IDs
  needs: network
  steps:
    - faults: [{do: drop_response, times: 1}, {do: duplicate, times: 1}]
    - new_ids: {op: prefetch, namespace: $name-range, workers: 8, count: 500}
      count: 4000
    - requests: /generate
      count: [2, 400]

- name: a gapless sequence is not prefetched
  needs: rules
  steps:
    - send: {op: prefetch, namespace: $name, workers: 1, count: 1}
      expect: {error: {kind: refused, code: idempotency_key_required}}

- name: a quiet shop's prefetching burns one batch, and resumes when demand returns
  needs: network
  steps:
    - connect: {urls: [$url]} # One node issues consecutive numbers.
    - new_ids: &order {op: prefetch, namespace: $name-range, workers: 1, count: 1, max_age_ms: 2000}
      count: 1
    - freeze: 2.1
    - new_ids: *order
      count: 1
    - freeze: 2.1
    - new_ids: {<<: *order, count: 3}
      count: 3
    - requests: '"count": ?1}'
      count: [4, 4]
    - requests: /generate
      count: [5, 7]
    - new_ids: {<<: *order, workers: 8, count: 125}
      count: 1000
    - requests: /generate
      count: [6, 100]

- name: a prefetching caller doesn't get the error of an earlier refill
  needs: network
  steps:
    - connect: {urls: [$url]}
    - faults:
        - {do: forward, times: 1}
        - do: respond
          times: 1
          seconds: 1
          status: 503
          headers: {Retry-After: "600"}
          body: {code: draining, outcome: refused, retryable: true}
    - new_ids: {op: prefetch, namespace: $name-range, workers: 1, count: 200}
      count: 200

- name: a process that was frozen while prefetching gets an ID
  needs: network
  steps:
    - connect: {urls: [$url], deadline_ms: 4000}
    - faults: [{do: forward, times: 1}, {do: hold}]
    # Taking more than half of the first batch starts a refill.
    - new_ids: &invocation {op: prefetch, namespace: $name-range, workers: 1, count: 6, max_age_ms: 4000, batch_size: 10}
      count: 6
    - eventually: {requests: /generate, count: [2, 9]}
    - freeze: 4.1
    - faults: []
    - new_ids: {<<: *invocation, count: 1}
      count: 1

# promtool test rules alerts.test.yaml: a healthy cluster fires nothing, and each alert fires on its own series,
# not before, and no other one with it.
rule_files: [alerts.yaml]
evaluation_interval: 15s

tests:
  - name: a healthy cluster at work is quiet
    interval: 15s
    input_series:
      - {series: 'up{job="tidemark", node="n1"}', values: '1x120'}
      - {series: 'up{job="tidemark", node="n2"}', values: '1x120'}
      - {series: 'up{job="tidemark", node="n3"}', values: '1x120'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x120'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2"}', values: '1x120'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3"}', values: '1x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '3x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n2"}', values: '3x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n3"}', values: '3x120'}
      - {series: 'tidemark_raft_commit_index{job="tidemark", node="n1"}', values: '1000+500x120'}
      - {series: 'tidemark_raft_commit_index{job="tidemark", node="n2"}', values: '1000+500x120'}
      - {series: 'tidemark_raft_commit_index{job="tidemark", node="n3"}', values: '1000+500x120'}
      - {series: 'tidemark_raft_applied_index{job="tidemark", node="n1"}', values: '990+500x120'}
      - {series: 'tidemark_raft_applied_index{job="tidemark", node="n2"}', values: '990+500x120'}
      - {series: 'tidemark_raft_applied_index{job="tidemark", node="n3"}', values: '990+500x120'}
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n1", kind="uuid7", outcome="granted", quantile="0.99"}', values: '0.02x120'}
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n2", kind="uuid7", outcome="granted", quantile="0.99"}', values: '0.02x120'}
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n3", kind="uuid7", outcome="granted", quantile="0.99"}', values: '0.02x120'}
      - {series: 'tidemark_request_wait_seconds_count{job="tidemark", node="n1", kind="uuid7"}', values: '3x120'}
      - {series: 'tidemark_request_wait_seconds_count{job="tidemark", node="n2", kind="uuid7"}', values: '3x120'}
      - {series: 'tidemark_request_wait_seconds_count{job="tidemark", node="n3", kind="uuid7"}', values: '3x120'}
      - {series: 'tidemark_buffer_window_seconds{job="tidemark", node="n1"}', values: '15x120'}
      - {series: 'tidemark_buffer_window_seconds{job="tidemark", node="n2"}', values: '15x120'}
      - {series: 'tidemark_buffer_window_seconds{job="tidemark", node="n3"}', values: '15x120'}
      - {series: 'tidemark_issued_total{job="tidemark", node="n1", kind="uuid7"}', values: '0+1000x120'}
      - {series: 'tidemark_issued_total{job="tidemark", node="n2", kind="uuid7"}', values: '0+1000x120'}
      - {series: 'tidemark_issued_total{job="tidemark", node="n3", kind="uuid7"}', values: '0+1000x120'}
      - {series: 'tidemark_sequence_exhaustion_seconds{job="tidemark", node="n1"}', values: '1000000000000x120'}
      - {series: 'tidemark_sequence_exhaustion_seconds{job="tidemark", node="n2"}', values: '1000000000000x120'}
      - {series: 'tidemark_sequence_exhaustion_seconds{job="tidemark", node="n3"}', values: '1000000000000x120'}
      - {series: 'tidemark_layout_exhaustion_seconds{job="tidemark", node="n1"}', values: '2000000000x120'}
      - {series: 'tidemark_layout_exhaustion_seconds{job="tidemark", node="n2"}', values: '2000000000x120'}
      - {series: 'tidemark_layout_exhaustion_seconds{job="tidemark", node="n3"}', values: '2000000000x120'}
      - {series: 'tidemark_clock_refusals_total{job="tidemark", node="n1", kind="uuid7"}', values: '0 0 2x118'}
      - {series: 'tidemark_clock_refusals_total{job="tidemark", node="n2", kind="uuid7"}', values: '0 0 2x118'}
      - {series: 'tidemark_clock_refusals_total{job="tidemark", node="n3", kind="uuid7"}', values: '0 0 2x118'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n1"}', values: '0.3x120'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n2"}', values: '0.3x120'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n3"}', values: '0.3x120'}
      - {series: 'tidemark_backup_age_seconds{job="tidemark", node="n1"}', values: '1000+15x120'}
      - {series: 'tidemark_backup_age_seconds{job="tidemark", node="n2"}', values: '1000+15x120'}
      - {series: 'tidemark_backup_age_seconds{job="tidemark", node="n3"}', values: '1000+15x120'}
      - {series: 'tidemark_disk_usable_bytes{job="tidemark", node="n1"}', values: '60000000000x120'}
      - {series: 'tidemark_disk_usable_bytes{job="tidemark", node="n2"}', values: '60000000000x120'}
      - {series: 'tidemark_disk_usable_bytes{job="tidemark", node="n3"}', values: '60000000000x120'}
      - {series: 'tidemark_disk_total_bytes{job="tidemark", node="n1"}', values: '100000000000x120'}
      - {series: 'tidemark_disk_total_bytes{job="tidemark", node="n2"}', values: '100000000000x120'}
      - {series: 'tidemark_disk_total_bytes{job="tidemark", node="n3"}', values: '100000000000x120'}
      - {series: 'tidemark_map_used_bytes{job="tidemark", node="n1"}', values: '1000000x120'}
      - {series: 'tidemark_map_used_bytes{job="tidemark", node="n2"}', values: '1000000x120'}
      - {series: 'tidemark_map_used_bytes{job="tidemark", node="n3"}', values: '1000000x120'}
      - {series: 'tidemark_map_max_bytes{job="tidemark", node="n1"}', values: '200000000000x120'}
      - {series: 'tidemark_map_max_bytes{job="tidemark", node="n2"}', values: '200000000000x120'}
      - {series: 'tidemark_map_max_bytes{job="tidemark", node="n3"}', values: '200000000000x120'}
      - {series: 'tidemark_state_rows{job="tidemark", node="n1"}', values: '5x120'}
      - {series: 'tidemark_state_rows{job="tidemark", node="n2"}', values: '5x120'}
      - {series: 'tidemark_state_rows{job="tidemark", node="n3"}', values: '5x120'}
      - {series: 'tidemark_state_rows_max{job="tidemark", node="n1"}', values: '10000000x120'}
      - {series: 'tidemark_state_rows_max{job="tidemark", node="n2"}', values: '10000000x120'}
      - {series: 'tidemark_state_rows_max{job="tidemark", node="n3"}', values: '10000000x120'}
      - {series: 'tidemark_draining{job="tidemark", node="n1"}', values: '0x120'}
      - {series: 'tidemark_draining{job="tidemark", node="n2"}', values: '0x120'}
      - {series: 'tidemark_draining{job="tidemark", node="n3"}', values: '0x120'}
    promql_expr_test:
      - {expr: 'ALERTS', eval_time: 5m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 30m, exp_samples: []}

  - name: a node that does not respond
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'up{job="tidemark", node="n1"}', values: '1x120'}
      - {series: 'up{job="tidemark", node="n2"}', values: '1x8 0x112'}
      - {series: 'up{job="tidemark", node="n3"}', values: '1x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m15s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 3m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkNodeDown", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}]

  - name: no leader in sight of anybody
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x8 0x112'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x8 0x112'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x8 0x112'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m15s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 3m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkNoLeader", alertstate="firing", severity="critical"}', value: 1}]

  - name: no node can be scraped
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x8 stale'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x8 stale'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x8 stale'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 3m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkNoLeader", alertstate="firing", severity="critical"}', value: 1}]

  - name: two of three voters left
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x8 0x112'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x120'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2"}', values: '1x120'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3"}', values: '1x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '3x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n2"}', values: '3x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n3"}', values: '3x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m30s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 3m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkQuorumAtRisk", alertstate="firing", severity="critical"}', value: 1}]

  - name: one of five voters is no longer a target
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x120'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '5x120'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x120'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2"}', values: '1x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n2"}', values: '5x120'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x120'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3"}', values: '1x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n3"}', values: '5x120'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n4"}', values: '1x120'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n4"}', values: '1x120'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n4"}', values: '5x120'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n5"}', values: '1x8 stale'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n5"}', values: '1x8 stale'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n5"}', values: '5x8 stale'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 8m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkVoterMissing", alertstate="firing", severity="warning"}', value: 1}]

  - name: a rejoin that is left unfinished for 20 minutes
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '3 2x20 3x5'}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="TidemarkTwoVoters", alertstate="firing"}', eval_time: 15m, exp_samples: []}
      - expr: 'ALERTS{alertname="TidemarkTwoVoters"}'
        eval_time: 17m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkTwoVoters", alertstate="firing", severity="warning"}', value: 1}]
      - {expr: 'ALERTS{alertname="TidemarkTwoVoters"}', eval_time: 24m, exp_samples: []}

  - name: a member that applies nothing
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_raft_applied_index{job="tidemark", node="n1"}', values: '990+500x120'}
      - {series: 'tidemark_raft_applied_index{job="tidemark", node="n2"}', values: '990+500x8 4990x112'}
      - {series: 'tidemark_raft_applied_index{job="tidemark", node="n3"}', values: '990+500x120'}
      - {series: 'tidemark_raft_commit_index{job="tidemark", node="n1"}', values: '1000+500x120'}
      - {series: 'tidemark_raft_commit_index{job="tidemark", node="n2"}', values: '1000+500x120'}
      - {series: 'tidemark_raft_commit_index{job="tidemark", node="n3"}', values: '1000+500x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m15s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkLag", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}]

  - name: a busy cluster whose nodes are scraped one after the other is quiet
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      # 2,000 entries a second; n2 is scraped 5 s before n1, and n3 10 s before.
      - {series: 'tidemark_raft_commit_index{job="tidemark", node="n1"}', values: '100000+30000x120'}
      - {series: 'tidemark_raft_commit_index{job="tidemark", node="n2"}', values: '90000+30000x120'}
      - {series: 'tidemark_raft_commit_index{job="tidemark", node="n3"}', values: '80000+30000x120'}
      - {series: 'tidemark_raft_applied_index{job="tidemark", node="n1"}', values: '99990+30000x120'}
      - {series: 'tidemark_raft_applied_index{job="tidemark", node="n2"}', values: '89990+30000x120'}
      - {series: 'tidemark_raft_applied_index{job="tidemark", node="n3"}', values: '79990+30000x120'}
    promql_expr_test:
      - {expr: 'ALERTS', eval_time: 3m, exp_samples: []}
      - {expr: 'ALERTS', eval_time: 20m, exp_samples: []}

  - name: refills that take long
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n1", kind="uuid7", outcome="granted", quantile="0.99"}', values: '0.02x120'}
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n2", kind="uuid7", outcome="granted", quantile="0.99"}', values: '0.02x8 0.9x112'}
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n3", kind="uuid7", outcome="granted", quantile="0.99"}', values: '0.02x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkRefillSlow", alertstate="firing", job="tidemark", kind="uuid7", node="n2", outcome="granted", quantile="0.99", severity="warning"}', value: 1}]

  - name: requests that wait
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_request_wait_seconds_count{job="tidemark", node="n1", kind="uuid7"}', values: '3x120'}
      - {series: 'tidemark_request_wait_seconds_count{job="tidemark", node="n2", kind="uuid7"}', values: '3x8 103+300x111'}
      - {series: 'tidemark_request_wait_seconds_count{job="tidemark", node="n3", kind="uuid7"}', values: '3x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m30s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkBufferLow", alertstate="firing", node="n2", severity="warning"}', value: 1}]

  - name: windows that run short under load
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_buffer_window_seconds{job="tidemark", node="n1"}', values: '15x120'}
      - {series: 'tidemark_buffer_window_seconds{job="tidemark", node="n2"}', values: '15x8 1x112'}
      - {series: 'tidemark_buffer_window_seconds{job="tidemark", node="n3"}', values: '15x120'}
      - {series: 'tidemark_issued_total{job="tidemark", node="n1", kind="uuid7"}', values: '0+1000x120'}
      - {series: 'tidemark_issued_total{job="tidemark", node="n2", kind="uuid7"}', values: '0+1000x120'}
      - {series: 'tidemark_issued_total{job="tidemark", node="n3", kind="uuid7"}', values: '0+1000x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m30s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkBufferLow", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}]

  - name: a sequence that ends within a week
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_sequence_exhaustion_seconds{job="tidemark", node="n1"}', values: '1000000000000x120'}
      - {series: 'tidemark_sequence_exhaustion_seconds{job="tidemark", node="n2"}', values: '1000000000000x8 86400x112'}
      - {series: 'tidemark_sequence_exhaustion_seconds{job="tidemark", node="n3"}', values: '1000000000000x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 8m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkSequenceEndsSoon", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}]

  - name: an exhausted sequence
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x30'}
      - {series: 'tidemark_namespaces_blocked{job="tidemark", node="n1", cause="held"}', values: '0x30'}
      - {series: 'tidemark_namespaces_blocked{job="tidemark", node="n1", cause="exhausted"}', values: '0x4 1x25'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 3m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkNamespaceBlocked", cause="exhausted", alertstate="firing", severity="critical"}', value: 1}]

  - name: a suspected rollback, across a change of leader
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x30'}
      - {series: 'tidemark_rollback_suspected{job="tidemark", node="n1"}', values: '0x4 1x3 0x20'}
      - {series: 'tidemark_rollback_suspected{job="tidemark", node="n2"}', values: '0x10 1x19'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkRollbackSuspected", alertstate="firing", severity="critical"}', value: 1}]

  - name: a layout that ends within a year
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_layout_exhaustion_seconds{job="tidemark", node="n1"}', values: '2000000000x120'}
      - {series: 'tidemark_layout_exhaustion_seconds{job="tidemark", node="n2"}', values: '2000000000x8 8640000x112'}
      - {series: 'tidemark_layout_exhaustion_seconds{job="tidemark", node="n3"}', values: '2000000000x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 8m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkLayoutEndsSoon", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}]

  - name: a clock that the cluster refuses
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_clock_refusals_total{job="tidemark", node="n1", kind="uuid7"}', values: '0 0 2x118'}
      - {series: 'tidemark_clock_refusals_total{job="tidemark", node="n2", kind="uuid7"}', values: '0x8 60+60x111'}
      - {series: 'tidemark_clock_refusals_total{job="tidemark", node="n3", kind="uuid7"}', values: '0 0 2x118'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkClockRefused", alertstate="firing", node="n2", severity="critical"}', value: 1}]

  - name: a clock that is off
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n1"}', values: '0.3x120'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n2"}', values: '0.3x8 -25x112'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n3"}', values: '0.3x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkClockOff", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}]

  - name: time is held, and later ahead of most clocks
    interval: 15s
    input_series:
      - {series: 'tidemark_time_held{job="tidemark", node="n1"}', values: '1x8 0x40'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n1"}', values: '-3600x48'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n2"}', values: '0x12 -3600x36'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n3"}', values: '0x48'}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing", alertname=~"TidemarkTime.*"}'
        eval_time: 2m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkTimeHeld", alertstate="firing", severity="critical"}', value: 1}]
      - expr: 'ALERTS{alertstate="firing", alertname=~"TidemarkTime.*"}'
        eval_time: 6m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkTimeAhead", alertstate="firing", severity="critical"}', value: 1}]

  - name: backups have stopped
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_backup_age_seconds{job="tidemark", node="n1"}', values: '42720+60x120'}
      - {series: 'tidemark_backup_age_seconds{job="tidemark", node="n2"}', values: '42720+60x120'}
      - {series: 'tidemark_backup_age_seconds{job="tidemark", node="n3"}', values: '42720+60x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 8m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkBackupOld", alertstate="firing", severity="warning"}', value: 1}]

  - name: a certificate that ends within a month
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_peer_certificate_seconds{job="tidemark", node="n1"}', values: '30000000-60x120'}
      - {series: 'tidemark_peer_certificate_seconds{job="tidemark", node="n2"}', values: '2592150-60x120'}
      - {series: 'tidemark_peer_certificate_seconds{job="tidemark", node="n3"}', values: '_x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 9m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkCertificateEndsSoon", alertstate="firing", node="n2", job="tidemark", severity="warning"}', value: 1}]

  - name: a disk that fills up
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_disk_usable_bytes{job="tidemark", node="n1"}', values: '60000000000x120'}
      - {series: 'tidemark_disk_usable_bytes{job="tidemark", node="n2"}', values: '60000000000x8 10000000000x112'}
      - {series: 'tidemark_disk_usable_bytes{job="tidemark", node="n3"}', values: '60000000000x120'}
      - {series: 'tidemark_disk_total_bytes{job="tidemark", node="n1"}', values: '100000000000x120'}
      - {series: 'tidemark_disk_total_bytes{job="tidemark", node="n2"}', values: '100000000000x120'}
      - {series: 'tidemark_disk_total_bytes{job="tidemark", node="n3"}', values: '100000000000x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkDiskFull", alertstate="firing", job="tidemark", node="n2", severity="critical"}', value: 1}]

  - name: a map that fills up
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_map_used_bytes{job="tidemark", node="n1"}', values: '1000000x120'}
      - {series: 'tidemark_map_used_bytes{job="tidemark", node="n2"}', values: '1000000x8 170000000000x112'}
      - {series: 'tidemark_map_used_bytes{job="tidemark", node="n3"}', values: '1000000x120'}
      - {series: 'tidemark_map_max_bytes{job="tidemark", node="n1"}', values: '200000000000x120'}
      - {series: 'tidemark_map_max_bytes{job="tidemark", node="n2"}', values: '200000000000x120'}
      - {series: 'tidemark_map_max_bytes{job="tidemark", node="n3"}', values: '200000000000x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkMapFull", alertstate="firing", job="tidemark", node="n2", severity="critical"}', value: 1}]

  - name: a state that fills up
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_state_rows{job="tidemark", node="n1"}', values: '5x120'}
      - {series: 'tidemark_state_rows{job="tidemark", node="n2"}', values: '5x8 7500000x112'}
      - {series: 'tidemark_state_rows{job="tidemark", node="n3"}', values: '5x120'}
      - {series: 'tidemark_state_rows_max{job="tidemark", node="n1"}', values: '10000000x120'}
      - {series: 'tidemark_state_rows_max{job="tidemark", node="n2"}', values: '10000000x120'}
      - {series: 'tidemark_state_rows_max{job="tidemark", node="n3"}', values: '10000000x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkStateFull", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}]

  - name: documents near their limit
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x40'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x40'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x40'}
      - {series: 'tidemark_state_table_rows{job="tidemark", node="n1", table="refs"}', values: '5x8 75x32'}
      - {series: 'tidemark_state_table_rows_max{job="tidemark", node="n1", table="refs"}', values: '100x40'}
      - {series: 'tidemark_state_table_rows{job="tidemark", node="n1", table="events"}', values: '80x40'}
      - {series: 'tidemark_state_table_rows_max{job="tidemark", node="n1", table="events"}', values: '100x40'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkTableFull", alertstate="firing", table="refs", severity="warning"}', value: 1}]

  - name: a node that was left drained
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_draining{job="tidemark", node="n1"}', values: '0x120'}
      - {series: 'tidemark_draining{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_draining{job="tidemark", node="n3"}', values: '0x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 59m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 61m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkDrainedLong", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}]

  - name: a member whose history differs
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x40'}
      - {series: 'tidemark_history_mismatches{job="tidemark", node="n1"}', values: '0x8 1x32'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 3m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkHistoryMismatch", alertstate="firing", job="tidemark", node="n1", severity="critical"}', value: 1}]

  - name: a compensation that has failed too often
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x40'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x40'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x40'}
      - {series: 'tidemark_compensations_dead{job="tidemark", node="n1"}', values: '0x8 1x32'}
      - {series: 'tidemark_compensations_dead{job="tidemark", node="n2"}', values: '0x8 1x32'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkCompensationDead", alertstate="firing", severity="warning"}', value: 1}]

  - name: an address that keeps leading to the wrong node, and one that did so briefly
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x40'}
      - {series: 'tidemark_peer_mismatches_total{job="tidemark", node="n1"}', values: '0+15x40'}
      - {series: 'tidemark_peer_mismatches_total{job="tidemark", node="n2"}', values: '0 15 30x38'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 6m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkWrongPeer", alertstate="firing", job="tidemark", node="n1", severity="warning"}', value: 1}]

  - name: voters in three zones and issuers in one are quiet
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '3x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n1", role="member", zone="a"}', values: '1x200'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n2"}', values: '3x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n2", role="member", zone="b"}', values: '1x200'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n3"}', values: '3x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n3", role="member", zone="c"}', values: '1x200'}
      - {series: 'tidemark_raft_leader{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_zone_preferred{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_leader{job="tidemark", node="n2"}', values: '0x200'}
      - {series: 'tidemark_zone_preferred{job="tidemark", node="n2"}', values: '0x200'}
      - {series: 'tidemark_issuers{job="tidemark", node="n1"}', values: '2x200'}
      - {series: 'tidemark_issuers_max{job="tidemark", node="n1"}', values: '2000x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="i1", role="issuer", zone="a"}', values: '1x200'}
      - {series: 'tidemark_confirmed_seconds{job="tidemark", node="i1"}', values: '50x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="i2", role="issuer", zone="a"}', values: '1x200'}
      - {series: 'tidemark_confirmed_seconds{job="tidemark", node="i2"}', values: '50x200'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 45m, exp_samples: []}

  - name: voters without zones are quiet
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '3x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n1", role="member"}', values: '1x200'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n2"}', values: '3x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n2", role="member"}', values: '1x200'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n3"}', values: '3x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n3", role="member"}', values: '1x200'}
      - {series: 'tidemark_raft_leader{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_zone_preferred{job="tidemark", node="n1"}', values: 'NaN+0x200'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 45m, exp_samples: []}

  - name: a single voter in a zone is quiet
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n1", role="member", zone="a"}', values: '1x200'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 45m, exp_samples: []}

  - name: two of three voters in one zone
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '3x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n1", role="member", zone="a"}', values: '1x200'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n2"}', values: '3x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n2", role="member", zone="a"}', values: '1x200'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x200'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3"}', values: '1x200'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n3"}', values: '3x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="n3", role="member", zone="b"}', values: '1x200'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 14m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 16m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkZoneHoldsMajority", alertstate="firing", severity="warning", zone="a"}', value: 1}]

  - name: a leader outside the preferred zone
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_raft_leader{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_zone_preferred{job="tidemark", node="n1"}', values: '0x200'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 29m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 31m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkLeaderOutsideZone", alertstate="firing", severity="warning", job="tidemark", node="n1"}', value: 1}]

  - name: an issuer that is cut off
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_node_info{job="tidemark", node="i1", role="issuer", zone="a"}', values: '1x200'}
      - {series: 'tidemark_confirmed_seconds{job="tidemark", node="i1"}', values: '50x8 0x32'}
      - {series: 'tidemark_node_info{job="tidemark", node="i2", role="issuer", zone="a"}', values: '1x200'}
      - {series: 'tidemark_confirmed_seconds{job="tidemark", node="i2"}', values: '50x200'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 4m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkIssuerCutOff", alertstate="firing", severity="warning", job="tidemark", node="i1"}', value: 1}]

  - name: issuers do not hide or repeat the loss of the leader
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x8 0x32'}
      - {series: 'tidemark_node_info{job="tidemark", node="i1", role="issuer", zone="a"}', values: '1x200'}
      - {series: 'tidemark_confirmed_seconds{job="tidemark", node="i1"}', values: '50x12 0x28'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 6m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkNoLeader", alertstate="firing", severity="critical"}', value: 1}]

  - name: issuers near their limit
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_issuers{job="tidemark", node="n1"}', values: '100x8 1700x32'}
      - {series: 'tidemark_issuers_max{job="tidemark", node="n1"}', values: '2000x200'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkIssuersNearLimit", alertstate="firing", severity="warning"}', value: 1}]

  - name: an archive that stays behind under two leaders
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_archive_mode{job="tidemark", node="n1", mode="sync"}', values: '0x200'}
      - {series: 'tidemark_archive_lag_seconds{job="tidemark", node="n1"}', values: '1x8 15+15x11 NaN'}
      - {series: 'tidemark_archive_lag_seconds{job="tidemark", node="n2"}', values: '_x20 NaN 0+15x40'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 9m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkArchiveBehind", alertstate="firing", severity="warning"}', value: 1}]

  - name: an archive that is off matters once it is configured
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_archive_mode{job="tidemark", node="n1", mode="off"}', values: '1x200'}
      - {series: 'tidemark_archive_configured{job="tidemark", node="n1"}', values: '0x20 1x100'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 18m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 22m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkArchiveOff", alertstate="firing", severity="warning"}', value: 1}]

  - name: an archive without a base, briefly and then for good
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_archive_unrestorable{job="tidemark", node="n1"}', values: '1 0x15 1x40'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 7m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkArchiveUnrestorable", alertstate="firing", severity="critical"}', value: 1}]

  - name: damage that a new base has repaired
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_archive_damaged{job="tidemark", node="n1"}', values: '0x12 1x40'}
      - {series: 'tidemark_archive_unrestorable{job="tidemark", node="n1"}', values: '0x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkArchiveDamaged", alertstate="firing", severity="warning"}', value: 1}]

  - name: a voter that can't write the archive
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_archive_unwritable{job="tidemark", node="n1"}', values: '0x4 1x40'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 8m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkArchiveUnwritable", alertstate="firing", node="n1", severity="warning"}', value: 1}]

  - name: a daily base that is overdue
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_archive_base_age_seconds{job="tidemark", node="n1"}', values: '129300+15x100'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 18m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 22m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkArchiveBaseOld", alertstate="firing", severity="warning"}', value: 1}]

  - name: a synchronous archive that is slow once, and then down
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x200'}
      - {series: 'tidemark_archive_mode{job="tidemark", node="n1", mode="sync"}', values: '1x200'}
      - {series: 'tidemark_archive_lag_seconds{job="tidemark", node="n1"}', values: '0x3 5 0x7 15+15x40'}
      - {series: 'tidemark_archive_lag_seconds{job="tidemark", node="n2"}', values: 'NaN'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 6m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkArchiveBlocksRequests", alertstate="firing", severity="critical"}', value: 1}]

  - name: one stalled voter is only a warning, even if it knows no leader
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '3x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x60'}
      - {series: 'tidemark_stalled_seconds{job="tidemark", node="n1"}', values: '0x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2"}', values: '1x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x60'}
      - {series: 'tidemark_stalled_seconds{job="tidemark", node="n2"}', values: '0x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3"}', values: '1x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1 0x60'}
      - {series: 'tidemark_stalled_seconds{job="tidemark", node="n3"}', values: '0+15x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 15s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 2m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkNodeStalled", alertstate="firing", node="n3", job="tidemark", severity="warning"}', value: 1}

  - name: a stalled majority
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '3x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x60'}
      - {series: 'tidemark_stalled_seconds{job="tidemark", node="n1"}', values: '0x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2"}', values: '1x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x60'}
      - {series: 'tidemark_stalled_seconds{job="tidemark", node="n2"}', values: '0+15x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3"}', values: '1x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x60'}
      - {series: 'tidemark_stalled_seconds{job="tidemark", node="n3"}', values: '0+15x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 15s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 1m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkNodeStalled", alertstate="firing", node="n2", job="tidemark", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkNodeStalled", alertstate="firing", node="n3", job="tidemark", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkQuorumStalled", alertstate="firing", severity="critical"}', value: 1}

  - name: a stalled sole voter
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '1x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1"}', values: '1x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x60'}
      - {series: 'tidemark_stalled_seconds{job="tidemark", node="n1"}', values: '0+15x60'}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 1m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkNodeStalled", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkQuorumStalled", alertstate="firing", severity="critical"}', value: 1}

  - name: a broken network names one node, and a hung snapshot another
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x60'}
      - {series: 'tidemark_peer_broken_ratio{job="tidemark", node="n1"}', values: '1x60'}
      - {series: 'tidemark_peer_broken_ratio{job="tidemark", node="n2"}', values: '0.5x60'}
      - {series: 'tidemark_snapshot_stalled_seconds{job="tidemark", node="n3"}', values: '0+15x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 30s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 3m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkNetworkBroken", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkSnapshotStalled", alertstate="firing", node="n3", job="tidemark", severity="warning"}', value: 1}

  - name: slow fsyncs
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_raft_log_fsync_seconds_bucket{job="tidemark", node="n1", le="0.1"}', values: '0+100x15 1500x30'}
      - {series: 'tidemark_raft_log_fsync_seconds_bucket{job="tidemark", node="n1", le="1.0"}', values: '0+100x45'}
      - {series: 'tidemark_raft_log_fsync_seconds_bucket{job="tidemark", node="n1", le="+Inf"}', values: '0+100x45'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 30m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkFsyncSlow", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}

  - name: slow commits
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_commit_seconds_bucket{job="tidemark", node="n1", le="0.5"}', values: '0+100x15 1500x30'}
      - {series: 'tidemark_commit_seconds_bucket{job="tidemark", node="n1", le="1.0"}', values: '0+100x45'}
      - {series: 'tidemark_commit_seconds_bucket{job="tidemark", node="n1", le="+Inf"}', values: '0+100x45'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 30m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkCommitSlow", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}

  - name: a slow node
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_slow{job="tidemark", node="n1"}', values: '0x5 1x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 16m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkNodeSlow", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}

  - name: a node that loses packets
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_peer_late_ratio{job="tidemark", node="n1"}', values: '0x5 0.3x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 16m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkNetworkSlow", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}

  - name: leaked connections
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_connections{job="tidemark", node="n1"}', values: '0+100x20'}
      - {series: 'tidemark_http_connections_max{job="tidemark", node="n1"}', values: '1000x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkConnectionsNearLimit", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}

  - name: many Redis connections
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_redis_connections{job="tidemark", node="n1"}', values: '0+100x20'}
      - {series: 'tidemark_redis_connections_max{job="tidemark", node="n1"}', values: '1000x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkRedisConnectionsNearLimit", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}

  - name: disconnected clients
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_client_disconnects_total{job="tidemark", node="n1", reason="stalled"}', values: '0x5 3x15'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 8m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkClientsDisconnected", alertstate="firing", node="n1", reason="stalled", severity="warning"}', value: 1}

  - name: many open files
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'process_files_open_files{job="tidemark", node="n1"}', values: '0+100x20'}
      - {series: 'process_files_max_files{job="tidemark", node="n1"}', values: '1000x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkOpenFilesNearLimit", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}

  - name: an HTTPS certificate that ends within two weeks
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_https_certificate_seconds{job="tidemark", node="n1"}', values: '1209750-60x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 9m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkHttpsCertificateEndsSoon", alertstate="firing", node="n1", job="tidemark", severity="warning"}', value: 1}

  - name: a shipper that is dead, gone, hung or has lost events alerts once, unless its standby took over
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x20'}
      - {series: 'up{job="tidemark-shipper", target="dead", instance="a"}', values: '0x20'}
      - {series: 'up{job="tidemark-shipper", target="gone", instance="a"}', values: '1 stale'}
      - {series: 'tidemark_ship_lag_seconds{job="tidemark-shipper", target="gone", instance="a"}', values: '0 stale'}
      - {series: 'up{job="tidemark-shipper", target="hung", instance="a"}', values: '1x20'}
      - {series: 'tidemark_ship_lag_seconds{job="tidemark-shipper", target="hung", instance="a"}', values: '0+60x20'}
      - {series: 'up{job="tidemark-shipper", target="lost", instance="a"}', values: '1x20'}
      - {series: 'tidemark_ship_lag_seconds{job="tidemark-shipper", target="lost", instance="a"}', values: '30x20'}
      - {series: 'tidemark_ship_loss_age_seconds{job="tidemark-shipper", target="lost", instance="a"}', values: '0 Inf'}
      - {series: 'up{job="tidemark-shipper", target="pair", instance="a"}', values: '0x20'}
      - {series: 'up{job="tidemark-shipper", target="pair", instance="b"}', values: '1x20'}
      - {series: 'tidemark_ship_lag_seconds{job="tidemark-shipper", target="pair", instance="b"}', values: '30x20'}
      - {series: 'tidemark_ship_loss_age_seconds{job="tidemark-shipper", target="pair", instance="b"}', values: 'Inf'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 9m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkEventsNotShipped", alertstate="firing", target="dead", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkEventsNotShipped", alertstate="firing", target="gone", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkEventsNotShipped", alertstate="firing", target="hung", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkEventsNotShipped", alertstate="firing", target="lost", severity="critical"}', value: 1}

  - name: an API key that ends within a week alerts once for all nodes
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_api_key_expiry_seconds{job="tidemark", node="n1", tenant="acme"}', values: '604950-60x20'}
      - {series: 'tidemark_api_key_expiry_seconds{job="tidemark", node="n2", tenant="acme"}', values: '604950-60x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 9m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkApiKeyEndsSoon", alertstate="firing", tenant="acme", severity="warning"}', value: 1}

  - name: a quota that is nearly used up
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_tenant_quota_used{job="tidemark", node="n1", tenant="acme", quota="ids_per_day"}', values: '88+1x12'}
      - {series: 'tidemark_tenant_quota_max{job="tidemark", node="n1", tenant="acme", quota="ids_per_day"}', values: '100x12'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 6m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 9m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkQuotaNearLimit", alertstate="firing", tenant="acme", quota="ids_per_day", severity="warning"}', value: 1}

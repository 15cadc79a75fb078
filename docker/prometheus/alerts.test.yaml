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
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n1", kind="uuid7", outcome="granted", quantile="0.99"}', values: '0.02x120'}
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n2", kind="uuid7", outcome="granted", quantile="0.99"}', values: '0.02x120'}
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n3", kind="uuid7", outcome="granted", quantile="0.99"}', values: '0.02x120'}
      - {series: 'tidemark_buffer_misses_total{job="tidemark", node="n1", kind="uuid7"}', values: '3x120'}
      - {series: 'tidemark_buffer_misses_total{job="tidemark", node="n2", kind="uuid7"}', values: '3x120'}
      - {series: 'tidemark_buffer_misses_total{job="tidemark", node="n3", kind="uuid7"}', values: '3x120'}
      - {series: 'tidemark_buffer_window_seconds{job="tidemark", node="n1"}', values: '15x120'}
      - {series: 'tidemark_buffer_window_seconds{job="tidemark", node="n2"}', values: '15x120'}
      - {series: 'tidemark_buffer_window_seconds{job="tidemark", node="n3"}', values: '15x120'}
      - {series: 'tidemark_issued_total{job="tidemark", node="n1", kind="uuid7"}', values: '0+1000x120'}
      - {series: 'tidemark_issued_total{job="tidemark", node="n2", kind="uuid7"}', values: '0+1000x120'}
      - {series: 'tidemark_issued_total{job="tidemark", node="n3", kind="uuid7"}', values: '0+1000x120'}
      - {series: 'tidemark_clock_refusals_total{job="tidemark", node="n1", kind="uuid7"}', values: '0 0 2x118'}
      - {series: 'tidemark_clock_refusals_total{job="tidemark", node="n2", kind="uuid7"}', values: '0 0 2x118'}
      - {series: 'tidemark_clock_refusals_total{job="tidemark", node="n3", kind="uuid7"}', values: '0 0 2x118'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n1"}', values: '0.3x120'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n2"}', values: '0.3x120'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="n3"}', values: '0.3x120'}
      - {series: 'tidemark_backup_age_seconds{job="tidemark", node="n1"}', values: '1000+15x120'}
      - {series: 'tidemark_backup_age_seconds{job="tidemark", node="n2"}', values: '1000+15x120'}
      - {series: 'tidemark_backup_age_seconds{job="tidemark", node="n3"}', values: '1000+15x120'}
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
        eval_time: 3m30s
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
        eval_time: 4m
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
        eval_time: 5m30s
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkRefillSlow", alertstate="firing", job="tidemark", kind="uuid7", node="n2", outcome="granted", quantile="0.99", severity="warning"}', value: 1}]

  - name: requests that find the buffer empty
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2"}', values: '1x300'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3"}', values: '1x300'}
      - {series: 'tidemark_buffer_misses_total{job="tidemark", node="n1", kind="uuid7"}', values: '3x120'}
      - {series: 'tidemark_buffer_misses_total{job="tidemark", node="n2", kind="uuid7"}', values: '3x8 103+300x111'}
      - {series: 'tidemark_buffer_misses_total{job="tidemark", node="n3", kind="uuid7"}', values: '3x120'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m30s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 6m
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
        eval_time: 5m30s
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkBufferLow", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}]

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

  - name: findings that alert at once
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="history_mismatch", check="history", job="tidemark", member="n2", severity="critical", node="n1"}', values: '_x4 1x300'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 45s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 60s
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkHistoryMismatch", alertstate="firing", cause="history_mismatch", check="history", job="tidemark", node="n2", severity="critical"}', value: 1}

  - name: findings that alert after 30s
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="time_held", check="clock", job="tidemark", severity="critical", node="n1"}', values: '_x4 1x300'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 75s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 90s
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkTimeHeld", alertstate="firing", cause="time_held", check="clock", job="tidemark", severity="critical"}', value: 1}

  - name: findings that alert after 1m
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="lag", check="lag", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="exhausted", check="namespaces", job="tidemark", subject="orders", tenant="acme", severity="critical", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="held", check="namespaces", job="tidemark", subject="orders", tenant="acme", severity="critical", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="clock_off", check="clock", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="time_ahead", check="clock", job="tidemark", severity="critical", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="archive_damaged", check="archive", job="tidemark", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="archive_blocks", check="archive", job="tidemark", severity="critical", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="disk_full", check="disk", job="tidemark", member="n2", severity="critical", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="map_full", check="disk", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="state_full", check="limits", job="tidemark", subject="rows", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="table_full", check="limits", job="tidemark", subject="documents", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="dead_letters", check="compensations", job="tidemark", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="network_broken", check="network", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="snapshot_stalled", check="progress", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 105s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 120s
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkLag", alertstate="firing", cause="lag", check="lag", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkNamespaceBlocked", alertstate="firing", cause="exhausted", check="namespaces", job="tidemark", subject="orders", tenant="acme", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkNamespaceBlocked", alertstate="firing", cause="held", check="namespaces", job="tidemark", subject="orders", tenant="acme", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkClockOff", alertstate="firing", cause="clock_off", check="clock", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkTimeAhead", alertstate="firing", cause="time_ahead", check="clock", job="tidemark", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkArchiveDamaged", alertstate="firing", cause="archive_damaged", check="archive", job="tidemark", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkArchiveBlocksRequests", alertstate="firing", cause="archive_blocks", check="archive", job="tidemark", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkDiskFull", alertstate="firing", cause="disk_full", check="disk", job="tidemark", node="n2", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkMapFull", alertstate="firing", cause="map_full", check="disk", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkStateFull", alertstate="firing", cause="state_full", check="limits", job="tidemark", subject="rows", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkTableFull", alertstate="firing", cause="table_full", check="limits", job="tidemark", subject="documents", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkCompensationDead", alertstate="firing", cause="dead_letters", check="compensations", job="tidemark", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkNetworkBroken", alertstate="firing", cause="network_broken", check="network", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkSnapshotStalled", alertstate="firing", cause="snapshot_stalled", check="progress", job="tidemark", node="n2", severity="warning"}', value: 1}

  - name: findings that alert after 2m
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="archive_unrestorable", check="archive", job="tidemark", severity="critical", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="rollback", check="rollback", job="tidemark", severity="critical", node="n1"}', values: '_x4 1x300'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 165s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 180s
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkArchiveUnrestorable", alertstate="firing", cause="archive_unrestorable", check="archive", job="tidemark", severity="critical"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkRollbackSuspected", alertstate="firing", cause="rollback", check="rollback", job="tidemark", severity="critical"}', value: 1}

  - name: findings that alert after 3m
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="archive_behind", check="archive", job="tidemark", severity="warning", node="n1"}', values: '_x4 1x300'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 225s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 240s
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkArchiveBehind", alertstate="firing", cause="archive_behind", check="archive", job="tidemark", severity="warning"}', value: 1}

  - name: findings that alert after 5m
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="few_values", check="namespaces", job="tidemark", subject="orders", tenant="acme", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="layout_ends", check="namespaces", job="tidemark", subject="orders", tenant="acme", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="archive_unwritable", check="archive", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="peer_certificate", check="certificates", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="slow", check="progress", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="network_slow", check="network", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="https_certificate", check="certificates", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="key_ends", check="keys", job="tidemark", tenant="acme", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="quota", check="quotas", job="tidemark", subject="ids_per_day", tenant="acme", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{check="peers", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 345s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 360s
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkSequenceEndsSoon", alertstate="firing", cause="few_values", check="namespaces", job="tidemark", subject="orders", tenant="acme", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkLayoutEndsSoon", alertstate="firing", cause="layout_ends", check="namespaces", job="tidemark", subject="orders", tenant="acme", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkArchiveUnwritable", alertstate="firing", cause="archive_unwritable", check="archive", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkCertificateEndsSoon", alertstate="firing", cause="peer_certificate", check="certificates", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkNodeSlow", alertstate="firing", cause="slow", check="progress", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkNetworkSlow", alertstate="firing", cause="network_slow", check="network", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkHttpsCertificateEndsSoon", alertstate="firing", cause="https_certificate", check="certificates", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkApiKeyEndsSoon", alertstate="firing", cause="key_ends", check="keys", job="tidemark", tenant="acme", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkQuotaNearLimit", alertstate="firing", cause="quota", check="quotas", job="tidemark", subject="ids_per_day", tenant="acme", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkFinding", alertstate="firing", check="peers", job="tidemark", node="n2", severity="warning"}', value: 1}

  - name: findings that alert after 15m
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '3x300'}
      - {series: 'tidemark_finding_active{cause="two_voters", check="quorum", job="tidemark", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="archive_off", check="archive", job="tidemark", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="archive_base_old", check="archive", job="tidemark", severity="warning", node="n1"}', values: '_x4 1x300'}
      - {series: 'tidemark_finding_active{cause="zone_majority", check="zones", job="tidemark", severity="warning", node="n1"}', values: '_x4 1x300'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 945s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 960s
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkTwoVoters", alertstate="firing", cause="two_voters", check="quorum", job="tidemark", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkArchiveOff", alertstate="firing", cause="archive_off", check="archive", job="tidemark", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkArchiveBaseOld", alertstate="firing", cause="archive_base_old", check="archive", job="tidemark", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkZoneHoldsMajority", alertstate="firing", cause="zone_majority", check="zones", job="tidemark", severity="warning"}', value: 1}

  - name: findings that alert after 1h
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="drained", check="members", job="tidemark", member="n2", severity="warning", node="n1"}', values: '_x4 1x300'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3645s, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 3660s
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkDrainedLong", alertstate="firing", cause="drained", check="members", job="tidemark", node="n2", severity="warning"}', value: 1}

  - name: a finding of all members alerts once, and names the namespace
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="few_values", check="namespaces", job="tidemark", node="n1", subject="orders", tenant="acme", severity="warning"}', values: '1x40'}
      - {series: 'tidemark_finding_active{cause="few_values", check="namespaces", job="tidemark", node="n2", subject="orders", tenant="acme", severity="warning"}', values: '1x40'}
    alert_rule_test:
      - alertname: TidemarkSequenceEndsSoon
        eval_time: 6m
        exp_alerts:
          - exp_labels: {cause: few_values, check: namespaces, job: tidemark, subject: orders, tenant: acme, severity: warning}
            exp_annotations:
              summary: namespace orders of tenant acme is running out of values
              action: "tidemark cluster findings gives the command that raises its max or widens its template, and tidemark namespace list what is left."

  - name: a finding that pauses during an election still alerts
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="rollback", check="rollback", job="tidemark", node="n1", severity="critical"}', values: '1x3 stale _ 1x20'}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 2m
        exp_samples: [{labels: 'ALERTS{alertname="TidemarkRollbackSuspected", alertstate="firing", cause="rollback", check="rollback", job="tidemark", severity="critical"}', value: 1}]

  - name: open access, a single voter in a zone, and a member that other rules report are quiet
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_finding_active{check="access", job="tidemark", node="n1", severity="warning"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="zone_majority", check="zones", job="tidemark", node="n1", severity="warning"}', values: '1x300'}
      - {series: 'tidemark_finding_active{cause="down", check="members", job="tidemark", member="n2", node="n1", severity="warning"}', values: '1x300'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 30m, exp_samples: []}

  - name: an issuer's clock and certificates, and a member whose checks hang
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_node_info{job="tidemark", node="i1", role="issuer"}', values: '1x40'}
      - {series: 'tidemark_clock_offset_seconds{job="tidemark", node="i1"}', values: '-20x40'}
      - {series: 'tidemark_https_certificate_seconds{job="tidemark", node="i1"}', values: '86400x40'}
      # 29 days are too few, and 31 are enough. A member is left to its finding.
      - {series: 'tidemark_peer_certificate_seconds{job="tidemark", node="i1"}', values: '2505600x40'}
      - {series: 'tidemark_node_info{job="tidemark", node="i2", role="issuer"}', values: '1x40'}
      - {series: 'tidemark_peer_certificate_seconds{job="tidemark", node="i2"}', values: '2678400x40'}
      - {series: 'tidemark_peer_certificate_seconds{job="tidemark", node="n1"}', values: '2505600x40'}
      - {series: 'tidemark_findings_age_seconds{job="tidemark", node="n1"}', values: '0+15x40'}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkClockOff", alertstate="firing", job="tidemark", node="i1", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkHttpsCertificateEndsSoon", alertstate="firing", job="tidemark", node="i1", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkCertificateEndsSoon", alertstate="firing", job="tidemark", node="i1", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkFindingsStale", alertstate="firing", job="tidemark", node="n1", severity="warning"}', value: 1}

  - name: monotonic requests and quiet sequences wait by design
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_request_wait_seconds_count{job="tidemark", node="n1", kind="sequence"}', values: '0+3000x120'}
      - {series: 'tidemark_buffer_misses_total{job="tidemark", node="n1", kind="sequence"}', values: '0x120'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 20m, exp_samples: []}

  - name: one election makes many requests wait, and one refill slow
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_buffer_misses_total{job="tidemark", node="n1", kind="sequence"}', values: '0x8 5000x112'}
      - {series: 'tidemark_refill_seconds{job="tidemark", node="n1", kind="sequence", outcome="granted", quantile="0.99"}', values: '0.02x8 3x7 0.02x104'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 20m, exp_samples: []}

  - name: in a rolling restart, each pod is gone for 45 s and no scrape sees all three
    interval: 15s
    input_series:
      - {series: 'up{job="tidemark", node="n1"}', values: '1x8 0x2 1x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1", instance="old"}', values: '1x8 stale'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n1", instance="new"}', values: '_x12 1x60'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1", instance="old"}', values: '3x8 stale'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n1", instance="new"}', values: '_x12 3x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1", instance="old"}', values: '1x8 stale'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1", instance="new"}', values: '_x12 1x60'}
      - {series: 'up{job="tidemark", node="n2"}', values: '1x11 0x2 1x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2", instance="old"}', values: '1x11 stale'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n2", instance="new"}', values: '_x15 1x60'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n2", instance="old"}', values: '3x11 stale'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n2", instance="new"}', values: '_x15 3x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2", instance="old"}', values: '1x11 stale'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n2", instance="new"}', values: '_x15 1x60'}
      - {series: 'up{job="tidemark", node="n3"}', values: '1x14 0x2 1x60'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3", instance="old"}', values: '1x14 stale'}
      - {series: 'tidemark_raft_voter{job="tidemark", node="n3", instance="new"}', values: '_x18 1x60'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n3", instance="old"}', values: '3x14 stale'}
      - {series: 'tidemark_raft_voters{job="tidemark", node="n3", instance="new"}', values: '_x18 3x60'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3", instance="old"}', values: '1x14 stale'}
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n3", instance="new"}', values: '_x18 1x60'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 15m, exp_samples: []}

  - name: a snapshot has failed, on n3 before its first scrape
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_snapshot_failed_total{job="tidemark", node="n1"}', values: '0x300'}
      - {series: 'tidemark_snapshot_failed_total{job="tidemark", node="n2"}', values: '0x160 1x139'}
      - {series: 'tidemark_snapshot_failed_total{job="tidemark", node="n3"}', values: '_x161 1x139'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 40m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 41m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkSnapshotFailed", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkSnapshotFailed", alertstate="firing", job="tidemark", node="n3", severity="warning"}', value: 1}
      - {expr: 'ALERTS', eval_time: 72m, exp_samples: []}

  - name: a snapshot was refused, on n3 before its first scrape
    interval: 15s
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x300'}
      - {series: 'tidemark_snapshot_refused_total{job="tidemark", node="n1"}', values: '0x300'}
      - {series: 'tidemark_snapshot_refused_total{job="tidemark", node="n2"}', values: '0x160 1x139'}
      - {series: 'tidemark_snapshot_refused_total{job="tidemark", node="n3"}', values: '_x161 1x139'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 40m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 41m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkSnapshotRefused", alertstate="firing", job="tidemark", node="n2", severity="warning"}', value: 1}
          - {labels: 'ALERTS{alertname="TidemarkSnapshotRefused", alertstate="firing", job="tidemark", node="n3", severity="warning"}', value: 1}
      - {expr: 'ALERTS', eval_time: 72m, exp_samples: []}

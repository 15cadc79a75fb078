# promtool test rules availability.test.yaml: which failures use the error budget, and when they alert.
rule_files: [alerts.yaml]
evaluation_interval: 1m

tests:
  - name: probes, callers' errors and attempts that an issuer retried use no budget
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0+100000x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="default"}', values: '0+5x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="_monitoring"}', values: '0+9000x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="_forwarded"}', values: '0+9000x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="_pending_token"}', values: '0+9000x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="507", tenant="default"}', values: '0+9000x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="429", tenant="default"}', values: '0+9000x180'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 70m, exp_samples: []}

  - name: an outage pages within minutes, and the page ends after it
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0+100000x60 6000000x4 6100000+100000x60'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="default"}', values: '0x60 100000+100000x4 500000x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 60m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 64m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkErrorBudgetBurnsFast", alertstate="firing", job="tidemark", severity="critical"}', value: 1}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 105m, exp_samples: []}

  - name: two seconds of failures during a failover page nobody
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0+100000x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="default"}', values: '0x120 3333x60'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 124m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 130m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 150m, exp_samples: []}

  - name: successful probes and refused callers hide no failures
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0x60'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="_monitoring"}', values: '0+1000000x60'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="401", tenant="_unknown"}', values: '0+1000000x60'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="500", tenant="default"}', values: '0+10x60'}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkErrorBudgetBurnsFast", alertstate="firing", job="tidemark", severity="critical"}', value: 1}

  - name: a few failures on a quiet cluster alert nobody
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0+1x90'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="default"}', values: '0x5 3x85'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 80m, exp_samples: []}

  - name: a steady 0.1 % of failures pages through the longer window
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0+100000x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="default"}', values: '0+100x180'}
    promql_expr_test:
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 40m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkErrorBudgetBurnsFast", alertstate="firing", job="tidemark", severity="critical"}', value: 1}

  - name: a steady 0.02 % of failures is a warning
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0+100000x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="default"}', values: '0+20x180'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 55m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 70m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkErrorBudgetBurnsSlowly", alertstate="firing", job="tidemark", severity="warning"}', value: 1}

  - name: refused long polls warn, and use no budget
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0+1000x20'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="default"}', values: '0+9000x20'}
      - {series: 'tidemark_client_refusals_total{job="tidemark", node="n1", kind="long_poll"}', values: '0+9000x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 15m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkClientsRefused", alertstate="firing", node="n1", kind="long_poll", severity="warning"}', value: 1}

  - name: refused long polls hide no timeouts
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0+1000x20'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="default"}', values: '0+9000x20'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="504", tenant="default"}', values: '0+100x20'}
      - {series: 'tidemark_client_refusals_total{job="tidemark", node="n1", kind="long_poll"}', values: '0+9000x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 5m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkErrorBudgetBurnsFast", alertstate="firing", job="tidemark", severity="critical"}', value: 1}

  - name: failed Redis commands count
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0x60'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="default"}', values: '0x60'}
      - {series: 'tidemark_redis_commands_total{job="tidemark", node="n1", result="granted"}', values: '0+100000x60'}
      - {series: 'tidemark_redis_failures_total{job="tidemark", node="n1"}', values: '0+5x20 5000+5000x20'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}
      - expr: 'ALERTS{alertstate="firing"}'
        eval_time: 28m
        exp_samples:
          - {labels: 'ALERTS{alertname="TidemarkErrorBudgetBurnsFast", alertstate="firing", job="tidemark", severity="critical"}', value: 1}

  - name: the refusals of a node that is drained or restarts use no budget
    interval: 1m
    input_series:
      - {series: 'tidemark_raft_leader_known{job="tidemark", node="n1"}', values: '1x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="200", tenant="default"}', values: '0+1000x180'}
      - {series: 'tidemark_http_requests_total{job="tidemark", node="n1", status="503", tenant="_not_serving"}', values: '0x60 500x120'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 90m, exp_samples: []}

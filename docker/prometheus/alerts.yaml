# Alerts for conditions that need an operator. Tested by alerts.test.yaml.
groups:
  - name: tidemark
    rules:
      - alert: TidemarkNodeDown
        expr: up{job="tidemark"} == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} does not respond"
          action: "Check its log and exit code; for a member, see docs/operations/disk-failures.md."

      - alert: TidemarkNoLeader
        expr: (max(tidemark_raft_leader_known{job="tidemark"}) or vector(0)) == 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "no node sees a leader: nothing can be reserved, and reserved ranges expire within a minute"
          action: "Bring a majority of the voters up, and let them reach one another on the Raft port."

      - alert: TidemarkQuorumAtRisk
        # Only a bare majority of voters is up and follows a leader: the next failure stops the cluster.
        expr: >-
          sum(tidemark_raft_voter{job="tidemark"} * tidemark_raft_leader_known{job="tidemark"})
          <= floor(max(tidemark_raft_voters{job="tidemark"}) / 2) + 1
          and max(tidemark_raft_voters{job="tidemark"}) >= 3
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "only {{ $value }} voters follow a leader: one more failure stops all reservations"
          action: "Restart the nodes that are down; tidemark cluster status shows which nodes."

      - alert: TidemarkVoterMissing
        # A pod that is pending is no target, so TidemarkNodeDown doesn't fire for it.
        expr: max(tidemark_raft_voters{job="tidemark"}) - sum(tidemark_raft_voter{job="tidemark"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} of the voters report no metrics"
          action: "tidemark cluster status shows which; start them, or add them to the scrape targets."

      - alert: TidemarkWrongPeer
        # DNS can be stale for a moment while a pod restarts.
        expr: rate(tidemark_peer_mismatches_total{job="tidemark"}[1m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "peer requests from or to {{ $labels.node }} reach the wrong node"
          action: "Its log names both nodes; correct the DNS record or the port forwarding."

      - alert: TidemarkLag
        # Nodes are scraped one after the other, and a busy cluster commits thousands of entries in between.
        # So what a node has applied is compared with what was committed a minute before.
        expr: >-
          scalar(max(tidemark_raft_commit_index{job="tidemark"} offset 1m))
          - tidemark_raft_applied_index{job="tidemark"} > 1000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} lacks {{ $value }} entries that were committed a minute ago"
          action: "Look at its disk and its network."

      - alert: TidemarkRefillSlow
        expr: tidemark_refill_seconds{job="tidemark", outcome="granted", quantile="0.99"} > 0.5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} waits {{ $value }} s for ranges or windows of {{ $labels.kind }}"
          action: "Look at the disks of the voters and the network between them; tidemark check quorum."

      - alert: TidemarkBufferLow
        # Requests wait, or time windows run short while IDs are being requested.
        expr: >-
          sum by (node) (rate(tidemark_request_wait_seconds_count{job="tidemark"}[1m])) > 1
          or
          (tidemark_buffer_window_seconds{job="tidemark"} < 3
          and on (node) sum by (node)
          (rate(tidemark_issued_total{job="tidemark", kind=~"uuid7|ulid|typeid|ksuid|objectid"}[1m])) > 1)
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has too few IDs reserved to serve requests from memory"
          action: "See TidemarkRefillSlow; otherwise the load grew faster than reservations: spread it over more nodes."

      - alert: TidemarkSequenceEndsSoon
        expr: tidemark_sequence_exhaustion_seconds{job="tidemark"} < 7 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "a sequence will be exhausted in {{ $value | humanizeDuration }} at the current rate"
          action: "tidemark namespace list shows which; raise its max or widen its template before it is exhausted."

      - alert: TidemarkLayoutEndsSoon
        expr: tidemark_layout_exhaustion_seconds{job="tidemark"} < 365 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "an ID layout in use will be exhausted in {{ $value | humanizeDuration }}"
          action: "Move to another kind of ID; another snowflake layout can repeat old IDs: docs/reference/id-layouts.md."

      - alert: TidemarkClockRefused
        # A start is refused once or twice, before a majority has reported its clocks.
        expr: sum by (node) (rate(tidemark_clock_refusals_total{job="tidemark"}[1m])) > 0.1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the cluster refuses the clock of {{ $labels.node }}"
          action: "Set its clock right and look at its time synchronisation; tidemark check clock."

      - alert: TidemarkClockOff
        expr: abs(tidemark_clock_offset_seconds{job="tidemark"}) > 10
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.node }} is {{ $value }} s off"
          action: "Look at its time synchronisation; tidemark check clock."

      - alert: TidemarkBackupOld
        # Twice the default interval of scheduled backups. Never fires if none are scheduled.
        expr: min(tidemark_backup_age_seconds{job="tidemark"}) > 12 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the newest backup is {{ $value | humanizeDuration }} old"
          action: "Look for 'backup' in the logs, and at the disk of backup.dir."

      - alert: TidemarkArchiveBehind
        # Only the leader reports a lag. Leaders that can't write hand over, so the rule looks back and names no node.
        expr: max(max_over_time(tidemark_archive_lag_seconds{job="tidemark"}[1m])) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the archive is behind, so a restore would lose the latest changes"
          action: "tidemark archive status shows the store's error; docs/operations/archive.md, When the store is down."

      - alert: TidemarkArchiveBlocksRequests
        expr: >-
          max(max_over_time(tidemark_archive_lag_seconds{job="tidemark"}[30s])) > 2
          and max(tidemark_archive_mode{job="tidemark", mode="sync"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the archive is behind in the mode sync, so requests fail"
          action: "Repair the store, or force the mode async: docs/operations/archive.md, When the store is down."

      - alert: TidemarkCertificateEndsSoon
        # Never fires without peer TLS.
        expr: tidemark_peer_certificate_seconds{job="tidemark"} < 30 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the peer certificate of {{ $labels.node }} expires in {{ $value | humanizeDuration }}"
          action: "Renew it, without a restart: docs/operations/tls.md, Renew certificates."

      - alert: TidemarkDiskFull
        expr: >-
          tidemark_disk_usable_bytes{job="tidemark"} / tidemark_disk_total_bytes{job="tidemark"} < 0.15
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} has {{ $value | humanizePercentage }} of its disk left; it halts on a full one"
          action: "Free disk space; see docs/operations/storage.md, Disk space."

      - alert: TidemarkMapFull
        expr: tidemark_map_used_bytes{job="tidemark"} / tidemark_map_max_bytes{job="tidemark"} > 0.8
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the live store of {{ $labels.node }} takes {{ $value | humanizePercentage }} of its map"
          action: "Restart the node to rebuild its live store; see docs/operations/storage.md, When the state is full."

      - alert: TidemarkStateFull
        expr: tidemark_state_rows{job="tidemark"} / tidemark_state_rows_max{job="tidemark"} > 0.7
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the state has {{ $value | humanizePercentage }} of its rows; from 80 % on new rows are refused"
          action: "Stop creating namespaces; deleting them frees no rows. See docs/operations/storage.md, When the state is full."

      - alert: TidemarkHistoryMismatch
        expr: tidemark_history_mismatches{job="tidemark"} > 0
        labels: {severity: critical}
        annotations:
          summary: "the history of {{ $labels.node }} differs from that of {{ $value }} other members"
          action: "tidemark check quorum names them; see docs/operations/monitoring.md, Comparing replicas."

      - alert: TidemarkTableFull
        expr: >-
          max by (table) (
            tidemark_state_table_rows{job="tidemark", table=~"refs|transactions|answers|gaps|compensations"}
            / tidemark_state_table_rows_max{job="tidemark"}) > 0.7
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "table {{ $labels.table }} has {{ $value | humanizePercentage }} of its rows; from 80 % on new rows are refused"
          action: "Raise the limit with tidemark cluster limits set; see docs/operations/limits.md, Show and change the limits."

      - alert: TidemarkCompensationDead
        expr: max(tidemark_compensations_dead{job="tidemark"}) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} steps of transactions could not be undone"
          action: "tidemark saga list --state dead; docs/guides/compensations.md, If a receiver fails."

      - alert: TidemarkDrainedLong
        expr: tidemark_draining{job="tidemark"} == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has been drained for an hour"
          action: "tidemark node undrain {{ $labels.node }}"

      - alert: TidemarkZoneHoldsMajority
        # Half is enough, because the other half is no majority. Never fires without zones.
        expr: >-
          count by (zone) (max by (zone, node) (tidemark_node_info{job="tidemark", role="member", zone!=""})
          and on (node) tidemark_raft_voter{job="tidemark"} == 1)
          >= scalar(max(tidemark_raft_voters{job="tidemark"}) >= 3) / 2
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "zone {{ $labels.zone }} holds {{ $value }} voters: its loss would stop all reservations"
          action: "Move a voter to another zone; see docs/operations/zones.md."

      - alert: TidemarkLeaderOutsideZone
        # Never fires without a preferred leader zone.
        expr: tidemark_raft_leader{job="tidemark"} == 1 and on (node) tidemark_zone_preferred{job="tidemark"} == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has led from outside the preferred zone for half an hour"
          action: "tidemark check zones; see docs/operations/zones.md, Prefer a zone for the leader."

      - alert: TidemarkIssuerCutOff
        # Without a leader, TidemarkNoLeader fires instead.
        expr: >-
          tidemark_confirmed_seconds{job="tidemark"} == 0
          and on (node) tidemark_node_info{job="tidemark", role="issuer"}
          and on () max(tidemark_raft_leader_known{job="tidemark"}) == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "issuer {{ $labels.node }} has not reached a majority of the voters, and has stopped issuing"
          action: "Let it reach the voters on their Raft port; its log gives the cause."

      - alert: TidemarkIssuersNearLimit
        expr: max(tidemark_issuers{job="tidemark"}) / max(tidemark_issuers_max{job="tidemark"}) > 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the issuer leases are taken; at the limit no issuer can start"
          action: "A killed issuer keeps its lease for five minutes: look for issuers that restart in a loop."

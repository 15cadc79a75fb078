# Alerts for conditions that need an operator. Tested by alerts.test.yaml and availability.test.yaml.
groups:
  # What no finding covers: nodes that can't report, and rates over time.
  # One election or restart keeps a rate up for its whole range, so such a rule waits for longer than that.
  - name: tidemark
    rules:
      - alert: TidemarkNodeDown
        expr: up{job="tidemark"} == 0
        for: 1m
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
        # A stalled voter may know no leader, and has alerts of its own.
        # It looks back, because some voter is down throughout a rolling restart. A pod returns as another instance.
        expr: >-
          sum(max by (node) ((tidemark_raft_voter{job="tidemark"} and tidemark_stalled_seconds{job="tidemark"} >= 10)
          or max_over_time(tidemark_raft_voter{job="tidemark"}[1m]) * max_over_time(tidemark_raft_leader_known{job="tidemark"}[1m])))
          <= floor(max(tidemark_raft_voters{job="tidemark"}) / 2) + 1
          and max(tidemark_raft_voters{job="tidemark"}) >= 3
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "only {{ $value }} voters follow a leader: one more failure stops all reservations"
          action: "Restart the nodes that are down; tidemark cluster status shows which nodes."

      - alert: TidemarkVoterMissing
        # A pod that is pending is no target, so TidemarkNodeDown doesn't fire for it.
        expr: >-
          max(tidemark_raft_voters{job="tidemark"})
          - sum(max by (node) (max_over_time(tidemark_raft_voter{job="tidemark"}[2m]))) > 0
        for: 3m30s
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

      - alert: TidemarkRefillSlow
        expr: tidemark_refill_seconds{job="tidemark", outcome="granted", quantile="0.99"} > 0.5
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} waits {{ $value }} s for ranges or windows of {{ $labels.kind }}"
          action: "Look at the disks of the voters and the network between them; tidemark check quorum."

      - alert: TidemarkBufferLow
        # What was reserved in advance runs out, or time windows run short while IDs are being requested.
        expr: >-
          sum by (node) (rate(tidemark_buffer_misses_total{job="tidemark"}[1m])) > 1
          or
          (tidemark_buffer_window_seconds{job="tidemark"} < 3
          and on (node) sum by (node)
          (rate(tidemark_issued_total{job="tidemark", kind=~"uuid7|ulid|typeid|ksuid|objectid"}[1m])) > 1)
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has too few IDs reserved to serve requests from memory"
          action: "See TidemarkRefillSlow; otherwise raise the sequence's range_size_max, or spread the load over more nodes."

      - alert: TidemarkClockRefused
        # A start is refused once or twice, before a majority has reported its clocks.
        expr: sum by (node) (rate(tidemark_clock_refusals_total{job="tidemark"}[1m])) > 0.1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the cluster refuses the clock of {{ $labels.node }}"
          action: "Set its clock right and look at its time synchronisation; tidemark check clock."

      - alert: TidemarkBackupOld
        # Twice the default interval of scheduled backups. Never fires if none are scheduled.
        expr: min(tidemark_backup_age_seconds{job="tidemark"}) > 12 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the newest backup is {{ $value | humanizeDuration }} old"
          action: "Look for 'backup' in the logs, and at the disk of backup.dir."

      - alert: TidemarkSnapshotFailed
        # The second term covers a failure before the node's first scrape.
        expr: >-
          increase(tidemark_snapshot_failed_total{job="tidemark"}[30m]) > 0
          or (tidemark_snapshot_failed_total{job="tidemark"} > 0
          unless last_over_time(tidemark_snapshot_failed_total{job="tidemark"}[1h] offset 30m))
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} could not write a snapshot, so its log grows"
          action: "Correct the cause in its log; see docs/operations/disk-failures.md."

      - alert: TidemarkSnapshotRefused
        expr: >-
          increase(tidemark_snapshot_refused_total{job="tidemark"}[30m]) > 0
          or (tidemark_snapshot_refused_total{job="tidemark"} > 0
          unless last_over_time(tidemark_snapshot_refused_total{job="tidemark"}[1h] offset 30m))
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} refused a snapshot from the leader"
          action: "Its log gives the cause. If the snapshot was corrupt, check the leader's disk."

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

      - alert: TidemarkNodeStalled
        expr: tidemark_stalled_seconds{job="tidemark"} >= 10
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has not written or applied its log, or reached the leader, for {{ $value | humanizeDuration }}, and is not ready"
          action: "Look at its disk and its network; tidemark cluster findings. The node rejoins by itself when they work."

      - alert: TidemarkQuorumStalled
        # When all disks hang, the leader stays, so TidemarkNoLeader doesn't fire.
        expr: >-
          (sum(tidemark_raft_voter{job="tidemark"} unless tidemark_stalled_seconds{job="tidemark"} >= 10) or vector(0))
          <= max(tidemark_raft_voters{job="tidemark"}) / 2
          and count(tidemark_raft_voter{job="tidemark"} == 1 and tidemark_stalled_seconds{job="tidemark"} >= 10)
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "only {{ $value }} voters make progress, which is no majority"
          action: "Look at the storage of the stalled voters, and start those that are down; tidemark cluster findings."

      - alert: TidemarkFsyncSlow
        expr: histogram_quantile(0.9, rate(tidemark_raft_log_fsync_seconds_bucket{job="tidemark"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "a tenth of the fsyncs of {{ $labels.node }} take over {{ $value | humanizeDuration }}"
          action: "Look at its disk, and at what else writes to it."

      - alert: TidemarkCommitSlow
        expr: histogram_quantile(0.5, rate(tidemark_commit_seconds_bucket{job="tidemark"}[5m])) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "half of the commits through {{ $labels.node }} take over {{ $value | humanizeDuration }}"
          action: "Look at the disks of the voters, the network and the archive; tidemark cluster findings."

      - alert: TidemarkConnectionsNearLimit
        expr: tidemark_http_connections{job="tidemark"} / tidemark_http_connections_max{job="tidemark"} > 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its HTTP connections"
          action: "Look for a client that leaks connections, or spread the clients over more nodes."

      - alert: TidemarkRedisConnectionsNearLimit
        expr: tidemark_redis_connections{job="tidemark"} / tidemark_redis_connections_max{job="tidemark"} > 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its Redis connections"
          action: "Look for a client that leaks connections, or spread the clients over more nodes."

      - alert: TidemarkClientsRefused
        expr: sum by (node, kind) (rate(tidemark_client_refusals_total{job="tidemark"}[2m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} keeps refusing requests because too many are waiting ({{ $labels.kind }})"
          action: "Look for the tenant that gets status 503; see docs/operations/client-limits.md."

      - alert: TidemarkClientsDisconnected
        expr: sum by (node, reason) (rate(tidemark_client_disconnects_total{job="tidemark"}[10m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has cut off clients to protect the others ({{ $labels.reason }})"
          action: "Its log names one of them; see docs/operations/client-limits.md, Find the faulty client."

      - alert: TidemarkOpenFilesNearLimit
        expr: process_files_open_files{job="tidemark"} / process_files_max_files{job="tidemark"} > 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} uses {{ $value | humanizePercentage }} of its limit of open files"
          action: "Raise the limit (ulimit -n, LimitNOFILE), and restart the node."

      - alert: TidemarkEventsNotShipped
        # One working shipper for a target is enough. The range covers a pod that is no longer scraped.
        expr: >-
          count by (target) (last_over_time(up{job="tidemark-shipper"}[1d]))
          unless count by (target) (tidemark_ship_lag_seconds{job="tidemark-shipper"} < 120)
          or count by (target) (min_over_time(tidemark_ship_loss_age_seconds{job="tidemark-shipper"}[1h]) < 600)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "the shipper is down or more than 2 minutes behind, or audit events expired before it shipped them"
          action: "Read the log of tidemark ship; see docs/guides/shipping-events.md#monitor-the-shipper."

      - alert: TidemarkFindingsStale
        expr: tidemark_findings_age_seconds{job="tidemark"} > 120
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has not completed its checks for {{ $value | humanizeDuration }}, so alerts may be missing or outdated"
          action: "Look at its disk and its log."

  # Members judge the cluster, and these rules pass on their findings with the findings' severity.
  # A rule looks back if its finding pauses during an election, or comes and goes.
  - name: tidemark-findings
    rules:
      # Every member reports the same findings. Here, node is the one that a finding is about.
      - record: tidemark:finding
        expr: >-
          max without (member) (label_replace(
          max by (check, cause, severity, member, tenant, subject) (tidemark_finding_active{job="tidemark"}),
          "node", "$1", "member", "(.*)"))
        labels: {job: tidemark}

      - alert: TidemarkFinding
        # All that have no rule of their own, except that access control is off.
        expr: tidemark:finding{job="tidemark", cause="", check!="access"}
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the check {{ $labels.check }} has found a problem"
          action: "tidemark cluster findings describes it, and says what to do."

      - alert: TidemarkTwoVoters
        # A rejoin removes the voter first, and adds it again when it has caught up.
        expr: tidemark:finding{job="tidemark", cause="two_voters"}
        for: 15m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the cluster has only two voters: one failure stops all reservations"
          action: "Finish the rejoin or replacement of the third voter, or add one with tidemark member add."

      - alert: TidemarkLag
        expr: tidemark:finding{job="tidemark", cause="lag"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "{{ $labels.node }} is far behind the log"
          action: "Look at its disk and its network."

      - alert: TidemarkSequenceEndsSoon
        # Beyond ten namespaces, one alert without a name stands for the rest.
        expr: tidemark:finding{job="tidemark", cause="few_values"}
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "{{ if $labels.subject }}namespace {{ $labels.subject }} of tenant {{ $labels.tenant }}{{ else }}another namespace{{ end }} is running out of values"
          action: "tidemark cluster findings gives the command that raises its max or widens its template, and tidemark namespace list what is left."

      - alert: TidemarkNamespaceBlocked
        expr: tidemark:finding{job="tidemark", cause=~"exhausted|held"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "{{ if $labels.subject }}namespace {{ $labels.subject }} of tenant {{ $labels.tenant }}{{ else }}another namespace{{ end }} can't issue IDs, because it is {{ $labels.cause }}"
          action: "tidemark cluster findings gives the command that raises the max or ends the hold."

      - alert: TidemarkLayoutEndsSoon
        expr: tidemark:finding{job="tidemark", cause="layout_ends"}
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "{{ if $labels.subject }}namespace {{ $labels.subject }} of tenant {{ $labels.tenant }}{{ else }}another namespace{{ end }} is running out of time bits"
          action: "Move to another kind of ID; another snowflake layout can repeat old IDs: docs/reference/id-layouts.md."

      - alert: TidemarkClockOff
        # Issuers have no findings of their own.
        expr: >-
          tidemark:finding{job="tidemark", cause="clock_off"}
          or on (node) label_replace(abs(tidemark_clock_offset_seconds{job="tidemark"}) > 10
          and on (node) tidemark_node_info{job="tidemark", role="issuer"},
          "severity", "warning", "", "")
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the clock of {{ $labels.node }} is off"
          action: "Look at its time synchronisation; tidemark check clock."

      - alert: TidemarkTimeHeld
        expr: tidemark:finding{job="tidemark", cause="time_held"}
        for: 30s
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "most clocks have jumped ahead, so replicated time is held and changes are refused"
          action: "Correct the clocks. Only if they are right: tidemark cluster time accept."

      - alert: TidemarkTimeAhead
        expr: tidemark:finding{job="tidemark", cause="time_ahead"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "replicated time is ahead of most clocks, so dates are wrong and leases don't expire"
          action: "Correct the clocks if they are behind; tidemark cluster findings."

      - alert: TidemarkArchiveBehind
        expr: max_over_time(tidemark:finding{job="tidemark", cause="archive_behind"}[1m])
        for: 3m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the archive is behind, so a restore would lose the latest changes"
          action: "tidemark archive status shows the store's error; docs/operations/archive.md, When the store is down."

      - alert: TidemarkArchiveOff
        expr: max_over_time(tidemark:finding{job="tidemark", cause="archive_off"}[1m])
        for: 15m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the archive is configured but off, so nothing is archived"
          action: "Run tidemark archive enable, or remove the archive setting; docs/operations/archive.md."

      - alert: TidemarkArchiveUnrestorable
        expr: max_over_time(tidemark:finding{job="tidemark", cause="archive_unrestorable"}[1m])
        for: 2m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the leader knows of no base that a restore could start from"
          action: "Take a backup. tidemark archive status shows the error; docs/operations/archive.md, When an object is damaged."

      - alert: TidemarkArchiveUnwritable
        expr: max_over_time(tidemark:finding{job="tidemark", cause="archive_unwritable"}[1m])
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "{{ $labels.node }} can't write the archive, so it can't take over as the leader"
          action: "tidemark cluster findings shows the error; docs/operations/archive.md, When a voter cannot write."

      - alert: TidemarkArchiveDamaged
        expr: tidemark:finding{job="tidemark", cause="archive_damaged"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "an object of the archive was missing or corrupt"
          action: "The leader writes a new base. Find out what changed the object; docs/operations/archive.md, When an object is damaged."

      - alert: TidemarkArchiveBaseOld
        expr: max_over_time(tidemark:finding{job="tidemark", cause="archive_base_old"}[1m])
        for: 15m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the archive's daily base is overdue, so restores get slower and nothing is pruned"
          action: "tidemark archive status shows the upload or its error."

      - alert: TidemarkArchiveBlocksRequests
        expr: max_over_time(tidemark:finding{job="tidemark", cause="archive_blocks"}[30s])
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the archive is behind in the mode sync, so requests fail"
          action: "Repair the store, or force the mode async: docs/operations/archive.md, When the store is down."

      - alert: TidemarkCertificateEndsSoon
        # Issuers have no findings of their own.
        expr: >-
          tidemark:finding{job="tidemark", cause="peer_certificate"}
          or label_replace(tidemark_peer_certificate_seconds{job="tidemark"} < 30 * 86400
          and on (node) tidemark_node_info{job="tidemark", role="issuer"},
          "severity", "warning", "", "")
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the peer certificate of {{ $labels.node }}, or one of its CAs, expires soon"
          action: "Renew it, without a restart: docs/operations/tls.md, Renew certificates."

      - alert: TidemarkDiskFull
        expr: tidemark:finding{job="tidemark", cause="disk_full"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the disk of {{ $labels.node }} is nearly full; it halts on a full one"
          action: "Free disk space; see docs/operations/storage.md, Disk space."

      - alert: TidemarkMapFull
        expr: tidemark:finding{job="tidemark", cause="map_full"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the live store of {{ $labels.node }} has nearly filled its map"
          action: "Restart the node to rebuild its live store; see docs/operations/storage.md, When the state is full."

      - alert: TidemarkStateFull
        expr: tidemark:finding{job="tidemark", cause="state_full"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the state is near the limit at which new rows are refused"
          action: "Stop creating namespaces; deleting them frees no rows. See docs/operations/storage.md, When the state is full."

      - alert: TidemarkHistoryMismatch
        expr: tidemark:finding{job="tidemark", cause="history_mismatch"}
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the history of {{ $labels.node }} differs from that of other members"
          action: "tidemark check quorum names them; see docs/operations/monitoring.md, Comparing replicas."

      - alert: TidemarkRollbackSuspected
        expr: max_over_time(tidemark:finding{job="tidemark", cause="rollback"}[1m])
        for: 2m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the cluster's state may be older than its archive, so IDs could repeat"
          action: "tidemark cluster findings gives the cause; see docs/operations/rollback.md."

      - alert: TidemarkTableFull
        expr: tidemark:finding{job="tidemark", cause="table_full"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the cluster is near its limit of {{ $labels.subject }}"
          action: "Remove what is unused, or raise the limit if tidemark cluster limits set can; see docs/operations/limits.md, Show and change the limits."

      - alert: TidemarkCompensationDead
        expr: tidemark:finding{job="tidemark", cause="dead_letters"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "steps of transactions could not be undone"
          action: "tidemark saga list --state dead; docs/guides/compensations.md, If a receiver fails."

      - alert: TidemarkDrainedLong
        expr: tidemark:finding{job="tidemark", cause="drained"}
        for: 1h
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "{{ $labels.node }} has been drained for an hour"
          action: "tidemark node undrain {{ $labels.node }}"

      - alert: TidemarkZoneHoldsMajority
        # Fewer voters survive the loss of no zone anyway.
        expr: >-
          max_over_time(tidemark:finding{job="tidemark", cause="zone_majority"}[1m])
          and on () max(tidemark_raft_voters{job="tidemark"}) >= 3
        for: 15m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the loss of one zone would stop all reservations"
          action: "Move a voter to another zone; see docs/operations/zones.md."

      - alert: TidemarkNodeSlow
        expr: max_over_time(tidemark:finding{job="tidemark", cause="slow"}[1m])
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "{{ $labels.node }} is slow to write or apply entries"
          action: "Look at its disk and CPU."

      - alert: TidemarkNetworkSlow
        expr: max_over_time(tidemark:finding{job="tidemark", cause="network_slow"}[1m])
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "many responses between members are late"
          action: "Look for packet loss or a lack of CPU; tidemark cluster findings names the members."

      - alert: TidemarkNetworkBroken
        expr: tidemark:finding{job="tidemark", cause="network_broken"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "members can't connect to each other, or large packets between them are lost"
          action: "Look at the firewall and the MTU; tidemark cluster findings names the members."

      - alert: TidemarkSnapshotStalled
        expr: tidemark:finding{job="tidemark", cause="snapshot_stalled"}
        for: 1m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "{{ $labels.node }} makes no progress in writing a snapshot"
          action: "Look at its disk. Its log and its live store grow until the snapshot is written."

      - alert: TidemarkHttpsCertificateEndsSoon
        # Issuers have no findings of their own.
        expr: >-
          tidemark:finding{job="tidemark", cause="https_certificate"}
          or label_replace(tidemark_https_certificate_seconds{job="tidemark"} < 14 * 86400
          and on (node) tidemark_node_info{job="tidemark", role="issuer"},
          "severity", "warning", "", "")
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "the HTTPS certificate of {{ $labels.node }}, or one of its CAs, expires soon"
          action: "Replace its certificate and key files, which it reloads within a minute."

      - alert: TidemarkApiKeyEndsSoon
        expr: tidemark:finding{job="tidemark", cause="key_ends"}
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "an API key of tenant {{ $labels.tenant }} expires soon"
          action: "tidemark key list --tenant {{ $labels.tenant }} shows which; give its users a new key, and then revoke it."

      - alert: TidemarkQuotaNearLimit
        expr: tidemark:finding{job="tidemark", cause="quota"}
        for: 5m
        labels: {severity: "{{ $labels.severity }}"}
        annotations:
          summary: "tenant {{ $labels.tenant }} has nearly used up its quota {{ $labels.subject }}"
          action: "If it needs more, raise the quota with tidemark tenant put."

  # The objective is that 99.99 % of the requests succeed in 30 days; see docs/operations/monitoring.md, Availability.
  - name: tidemark-availability
    rules:
      # Too many long polls are the caller's error, and a node that restarts sends its clients to another.
      # Other refusals count, because a slow node causes them too.
      - record: tidemark:failures:rate5m
        expr: >-
          clamp_min(sum(rate(tidemark_http_requests_total{job="tidemark", tenant!~"_monitoring|_forwarded|_pending_token|_not_serving", status=~"5..", status!="507"}[5m]))
          - (sum(rate(tidemark_client_refusals_total{job="tidemark", kind="long_poll"}[5m])) or vector(0))
          + (sum(rate(tidemark_redis_failures_total{job="tidemark"}[5m])) or vector(0)), 0)
        labels: {job: tidemark}

      # Callers' errors are left out, so that a flood of them can't hide failures.
      - record: tidemark:requests:rate5m
        expr: >-
          clamp_min(sum(rate(tidemark_http_requests_total{job="tidemark", tenant!~"_monitoring|_forwarded|_pending_token|_not_serving", status!~"4..|507"}[5m]))
          - (sum(rate(tidemark_client_refusals_total{job="tidemark", kind="long_poll"}[5m])) or vector(0)), 0)
          + (sum(rate(tidemark_redis_failures_total{job="tidemark"}[5m])) or vector(0))
          + (sum(rate(tidemark_redis_commands_total{job="tidemark", result="granted"}[5m])) or vector(0))
        labels: {job: tidemark}

      # At a burn rate of 1, the error budget lasts exactly 30 days.
      - record: tidemark:burn_rate:5m
        expr: >-
          tidemark:failures:rate5m{job="tidemark"} / tidemark:requests:rate5m{job="tidemark"} / 0.0001
        labels: {job: tidemark}
      - record: tidemark:burn_rate:30m
        expr: >-
          sum_over_time(tidemark:failures:rate5m{job="tidemark"}[30m])
          / sum_over_time(tidemark:requests:rate5m{job="tidemark"}[30m]) / 0.0001
        labels: {job: tidemark}
      - record: tidemark:burn_rate:1h
        expr: >-
          sum_over_time(tidemark:failures:rate5m{job="tidemark"}[1h])
          / sum_over_time(tidemark:requests:rate5m{job="tidemark"}[1h]) / 0.0001
        labels: {job: tidemark}
      - record: tidemark:burn_rate:6h
        expr: >-
          sum_over_time(tidemark:failures:rate5m{job="tidemark"}[6h])
          / sum_over_time(tidemark:requests:rate5m{job="tidemark"}[6h]) / 0.0001
        labels: {job: tidemark}
      - record: tidemark:burn_rate:3d
        expr: >-
          sum_over_time(tidemark:failures:rate5m{job="tidemark"}[3d])
          / sum_over_time(tidemark:requests:rate5m{job="tidemark"}[3d]) / 0.0001
        labels: {job: tidemark}

      - alert: TidemarkErrorBudgetBurnsFast
        # The short window ends the alert soon after the failures. Ten failures or fewer alert nobody, however quiet the cluster.
        expr: >-
          (tidemark:burn_rate:1h{job="tidemark"} > 14.4 and tidemark:burn_rate:5m{job="tidemark"} > 14.4
          and sum_over_time(tidemark:failures:rate5m{job="tidemark"}[1h:1m]) * 60 > 10)
          or
          (tidemark:burn_rate:6h{job="tidemark"} > 6 and tidemark:burn_rate:30m{job="tidemark"} > 6
          and sum_over_time(tidemark:failures:rate5m{job="tidemark"}[6h:1m]) * 60 > 10)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "failed requests use the error budget {{ $value | humanize }} times as fast as 99.99 % allows"
          action: "tidemark cluster findings names the cause, and /logs?status=5xx on each node lists the requests."

      - alert: TidemarkErrorBudgetBurnsSlowly
        expr: >-
          tidemark:burn_rate:3d{job="tidemark"} > 1 and tidemark:burn_rate:6h{job="tidemark"} > 1
          and sum_over_time(tidemark:failures:rate5m{job="tidemark"}[3d:5m]) * 300 > 10
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "failed requests use the error budget {{ $value | humanize }} times as fast as 99.99 % allows"
          action: "Look for the node, tenant and time of the failures on the dashboard, and then in that node's log."

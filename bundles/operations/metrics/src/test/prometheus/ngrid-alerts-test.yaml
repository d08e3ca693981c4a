# For promtool test rules. Each alert has a case in which it fires, and a similar one in which it does not.
rule_files:
  - ../../main/prometheus/ngrid-alerts.yaml

tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="ngrid",instance="a"}', values: 0x40}
    alert_rule_test:
      - alertname: NGridTargetDown
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: warning}
            exp_annotations:
              summary: a cannot be scraped.
              description: Check that its process runs and that its HTTP port is reachable.
  - interval: 1m
    input_series:
      - {series: 'up{job="ngrid",instance="a"}', values: 1x40}
    alert_rule_test:
      - {alertname: NGridTargetDown, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_node_running{job="ngrid",instance="a"}', values: 0x40}
    alert_rule_test:
      - alertname: NGridNodeNotRunning
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: critical}
            exp_annotations:
              summary: a runs Karaf but no node.
              description: Its log names the configuration or resource that prevents the start.
  - interval: 1m
    input_series:
      - {series: 'ngrid_node_running{job="ngrid",instance="a"}', values: 0x2 1x37}
    alert_rule_test:
      - {alertname: NGridNodeNotRunning, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_node_state{job="ngrid",instance="a",state="degraded"}', values: 1x40}
      - {series: 'ngrid_node_state{job="ngrid",instance="a",state="follower"}', values: 0x40}
    alert_rule_test:
      - alertname: NGridNodeOutOfService
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, state: degraded, severity: critical}
            exp_annotations:
              summary: a is degraded.
              description: A restart alone does not help. Run ngrid:status on it for the reason.
  - interval: 1m
    input_series:
      - {series: 'ngrid_node_state{job="ngrid",instance="a",state="degraded"}', values: 0x40}
      - {series: 'ngrid_node_state{job="ngrid",instance="a",state="follower"}', values: 1x40}
    alert_rule_test:
      - {alertname: NGridNodeOutOfService, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 0x40}
      - {series: 'ngrid_has_leader{job="ngrid",instance="b"}', values: 0x40}
    alert_rule_test:
      - alertname: NGridNoLeader
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, severity: critical}
            exp_annotations:
              summary: ngrid has no leader.
              description: Calls fail. Start or reconnect the missing nodes.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 0x40}
      - {series: 'ngrid_has_leader{job="ngrid",instance="b"}', values: 1x40}
    alert_rule_test:
      - {alertname: NGridNoLeader, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_writes_allowed{job="ngrid",instance="a"}', values: 0x40}
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridWritesRefused
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, severity: critical}
            exp_annotations:
              summary: ngrid refuses writes.
              description: Free disk space, or start the missing nodes.
  - interval: 1m
    input_series:
      - {series: 'ngrid_writes_allowed{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
    alert_rule_test:
      - {alertname: NGridWritesRefused, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_voters{job="ngrid",instance="a"}', values: 3x40}
      - {series: 'ngrid_voters_reachable{job="ngrid",instance="a"}', values: 2x40}
      - {series: 'ngrid_is_leader{job="ngrid",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridVoterMissing
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, severity: warning}
            exp_annotations:
              summary: ngrid is missing 1 of its voters.
              description: Start or replace them before another node fails. ngrid:status lists them.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_voters{job="ngrid",instance="a"}', values: 3x40}
      - {series: 'ngrid_voters_reachable{job="ngrid",instance="a"}', values: 3x40}
      - {series: 'ngrid_is_leader{job="ngrid",instance="a"}', values: 1x40}
    alert_rule_test:
      - {alertname: NGridVoterMissing, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_leader_changes_total{job="ngrid",instance="a"}', values: 0+1x40}
    alert_rule_test:
      - alertname: NGridFrequentLeaderChanges
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, severity: warning}
            exp_annotations:
              summary: ngrid changes its leader frequently.
              description: Check the network, disks and garbage collection, or raise election.timeout.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_leader_changes_total{job="ngrid",instance="a"}', values: 0x20 3x19}
    alert_rule_test:
      - {alertname: NGridFrequentLeaderChanges, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_lag_entries{job="ngrid",instance="a"}', values: 20000x40}
    alert_rule_test:
      - alertname: NGridNodeLagging
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: warning}
            exp_annotations:
              summary: a is far behind the leader.
              description: Check its disk, network and CPU.
  - interval: 1m
    input_series:
      - {series: 'ngrid_lag_entries{job="ngrid",instance="a"}', values: 20000x5 0x34}
    alert_rule_test:
      - {alertname: NGridNodeLagging, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_fsync_duration_seconds_bucket{job="ngrid",instance="a",le="0.1"}', values: 0+50x40}
      - {series: 'ngrid_fsync_duration_seconds_bucket{job="ngrid",instance="a",le="0.25"}', values: 0+100x40}
      - {series: 'ngrid_fsync_duration_seconds_bucket{job="ngrid",instance="a",le="+Inf"}', values: 0+100x40}
    alert_rule_test:
      - alertname: NGridSlowDisk
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: warning}
            exp_annotations:
              summary: a needs more than 100 ms for one fsync in ten.
              description: Check its disk for other load or faults. If it leads, transfer leadership.
  - interval: 1m
    input_series:
      - {series: 'ngrid_fsync_duration_seconds_bucket{job="ngrid",instance="a",le="0.1"}', values: 0+99x40}
      - {series: 'ngrid_fsync_duration_seconds_bucket{job="ngrid",instance="a",le="0.25"}', values: 0+100x40}
      - {series: 'ngrid_fsync_duration_seconds_bucket{job="ngrid",instance="a",le="+Inf"}', values: 0+100x40}
    alert_rule_test:
      - {alertname: NGridSlowDisk, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_disk_free_bytes{job="ngrid",instance="a"}', values: 5x40}
      - {series: 'ngrid_disk_size_bytes{job="ngrid",instance="a"}', values: 100x40}
    alert_rule_test:
      - alertname: NGridDiskLow
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: warning}
            exp_annotations:
              summary: a has less than a tenth of its disk free.
              description: Free space, drain queues or enlarge the disk.
  - interval: 1m
    input_series:
      - {series: 'ngrid_disk_free_bytes{job="ngrid",instance="a"}', values: 50x40}
      - {series: 'ngrid_disk_size_bytes{job="ngrid",instance="a"}', values: 100x40}
    alert_rule_test:
      - {alertname: NGridDiskLow, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_disk_state{job="ngrid",instance="a",state="full"}', values: 1x40}
      - {series: 'ngrid_disk_state{job="ngrid",instance="a",state="fine"}', values: 0x40}
    alert_rule_test:
      - alertname: NGridDiskFull
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, state: full, severity: critical}
            exp_annotations:
              summary: a has a full disk.
              description: Free space; the node resumes automatically.
  - interval: 1m
    input_series:
      - {series: 'ngrid_disk_state{job="ngrid",instance="a",state="full"}', values: 0x40}
      - {series: 'ngrid_disk_state{job="ngrid",instance="a",state="fine"}', values: 1x40}
    alert_rule_test:
      - {alertname: NGridDiskFull, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_certificate_expiry_timestamp_seconds{job="ngrid",instance="a"}', values: 2000000x40}
    alert_rule_test:
      - alertname: NGridCertificateExpiring
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: warning}
            exp_annotations:
              summary: The certificate of a expires within 30 days.
              description: Replace it; the node reloads it without a restart.
  - interval: 1m
    input_series:
      - {series: 'ngrid_certificate_expiry_timestamp_seconds{job="ngrid",instance="a"}', values: 3000000x40}
      - {series: 'ngrid_certificate_expiry_timestamp_seconds{job="ngrid",instance="a",protocol="amqp"}', values: 2000000x40}
    alert_rule_test:
      - alertname: NGridCertificateExpiring
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, protocol: amqp, severity: warning}
            exp_annotations:
              summary: The amqp certificate of a expires within 30 days.
              description: Replace it; the node reloads it without a restart.
  - interval: 1m
    input_series:
      - {series: 'ngrid_certificate_expiry_timestamp_seconds{job="ngrid",instance="a"}', values: 3000000x40}
    alert_rule_test:
      - {alertname: NGridCertificateExpiring, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_certificate_expiry_timestamp_seconds{job="ngrid",instance="a"}', values: 500000x40}
    alert_rule_test:
      - alertname: NGridCertificateExpiringSoon
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: critical}
            exp_annotations:
              summary: The certificate of a expires within 7 days.
              description: Replace it now; with an expired certificate, new connections fail.
  - interval: 1m
    input_series:
      - {series: 'ngrid_certificate_expiry_timestamp_seconds{job="ngrid",instance="a"}', values: 2000000x40}
    alert_rule_test:
      - {alertname: NGridCertificateExpiringSoon, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_refused_files{job="ngrid",instance="a"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridFileRefused
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: warning}
            exp_annotations:
              summary: a has rejected a configuration file, certificate or listener service.
              description: Correct it before the node restarts. ngrid:check names it.
  - interval: 1m
    input_series:
      - {series: 'ngrid_refused_files{job="ngrid",instance="a"}', values: 0x40}
    alert_rule_test:
      - {alertname: NGridFileRefused, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_has_leader{job="ngrid",instance="b"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="dead"}', values: 1x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="b",queue="orders",state="dead"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="b"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridDeadLetters
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, queue: orders, severity: warning}
            exp_annotations:
              summary: Queue orders has dead letters.
              description: Read the reasons in the console and fix the cause; then retry or delete them.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_has_leader{job="ngrid",instance="b"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="dead"}', values: 0x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="b",queue="orders",state="dead"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="b"}', values: 0x40}
    alert_rule_test:
      - {alertname: NGridDeadLetters, eval_time: 35m, exp_alerts: []}
  - name: an election does not end an alert about a queue
    interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x9 0 1x5}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x9 0 1x5}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="dead"}', values: 1x16}
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertname="NGridDeadLetters",alertstate="firing"}[270s])
        eval_time: 13m
        exp_samples: [{labels: '{alertname="NGridDeadLetters",alertstate="firing",job="ngrid",queue="orders",severity="warning"}', value: 5}]

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 5x40}
      - {series: 'ngrid_queue_consumers{job="ngrid",instance="a",queue="orders"}', values: 0x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 0x40}
    alert_rule_test:
      - alertname: NGridQueueWithoutConsumer
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, queue: orders, severity: warning}
            exp_annotations:
              summary: Queue orders has ready elements and no consumer.
              description: Start the bundle or client that consumes it, or delete the queue.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 5x40}
      - {series: 'ngrid_queue_consumers{job="ngrid",instance="a",queue="orders"}', values: 1x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 0x40}
    alert_rule_test:
      - {alertname: NGridQueueWithoutConsumer, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_oldest_age_seconds{job="ngrid",instance="a",queue="orders"}', values: 1000x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 5x40}
      - {series: 'ngrid_queue_consumers{job="ngrid",instance="a",queue="orders"}', values: 1x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 0x40}
    alert_rule_test:
      - alertname: NGridQueueBacklogOld
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, queue: orders, severity: warning}
            exp_annotations:
              summary: Queue orders has a backlog and an element older than 15 minutes.
              description: Add consumers, or check the log of the node that holds its in-flight elements.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_oldest_age_seconds{job="ngrid",instance="a",queue="orders"}', values: 1000x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 5x40}
      - {series: 'ngrid_queue_consumers{job="ngrid",instance="a",queue="orders"}', values: 1x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 1x40}
    alert_rule_test:
      - {alertname: NGridQueueBacklogOld, eval_time: 35m, exp_alerts: []}
  # A backlog that waits for its rate raises no alert, even if some scrapes miss the limit.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_oldest_age_seconds{job="ngrid",instance="a",queue="orders"}', values: 1000x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 5x40}
      - {series: 'ngrid_queue_consumers{job="ngrid",instance="a",queue="orders"}', values: 1x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 0x40}
      - {series: 'ngrid_queue_limited{job="ngrid",instance="a",queue="orders",limit="delivery.rate"}', values: '1x15 stale _ 1x10 stale 1x10'}
    alert_rule_test:
      - {alertname: NGridQueueBacklogOld, eval_time: 35m, exp_alerts: []}
  # Nor does one that waits for the rates and holds of its keys.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_oldest_age_seconds{job="ngrid",instance="a",queue="orders"}', values: 1000x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 5x40}
      - {series: 'ngrid_queue_consumers{job="ngrid",instance="a",queue="orders"}', values: 1x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 0x40}
      - {series: 'ngrid_queue_limited{job="ngrid",instance="a",queue="orders",limit="key.rate"}', values: '1x18 stale'}
      - {series: 'ngrid_queue_limited{job="ngrid",instance="a",queue="orders",limit="release"}', values: '_x19 1x21'}
    alert_rule_test:
      - {alertname: NGridQueueBacklogOld, eval_time: 15m, exp_alerts: []}
      - {alertname: NGridQueueBacklogOld, eval_time: 39m, exp_alerts: []}
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_oldest_age_seconds{job="ngrid",instance="a",queue="orders"}', values: 1000x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 5x40}
      - {series: 'ngrid_queue_consumers{job="ngrid",instance="a",queue="orders"}', values: 1x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 0x40}
      - {series: 'ngrid_queue_limited{job="ngrid",instance="a",queue="orders",limit="delivery.rate"}', values: '1x10 stale'}
    alert_rule_test:
      - alertname: NGridQueueBacklogOld
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, queue: orders, severity: warning}
            exp_annotations:
              summary: Queue orders has a backlog and an element older than 15 minutes.
              description: Add consumers, or check the log of the node that holds its in-flight elements.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_oldest_age_seconds{job="ngrid",instance="a",queue="orders"}', values: 1000x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 5x40}
      - {series: 'ngrid_queue_consumers{job="ngrid",instance="a",queue="orders"}', values: 1x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 0x40}
      - {series: 'ngrid_queue_limited{job="ngrid",instance="a",queue="orders",limit="in.flight.max"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridQueueBacklogOld
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, queue: orders, severity: warning}
            exp_annotations:
              summary: Queue orders has a backlog and an element older than 15 minutes.
              description: Add consumers, or check the log of the node that holds its in-flight elements.

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridQueuePaused
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, queue: orders, severity: warning}
            exp_annotations:
              summary: Queue orders has been paused for 30 minutes.
              description: Resume it when its consumers may continue. The events show who paused it.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_paused{job="ngrid",instance="a",queue="orders"}', values: 0x20 1x19}
    alert_rule_test:
      - {alertname: NGridQueuePaused, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 80x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="delayed"}', values: 15x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="dead"}', values: 50x40}
      - {series: 'ngrid_queue_capacity_elements{job="ngrid",instance="a",queue="orders"}', values: 100x40}
    alert_rule_test:
      - alertname: NGridQueueNearlyFull
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, queue: orders, severity: warning}
            exp_annotations:
              summary: Queue orders is at least 90 % full.
              description: Add consumers or raise its capacity.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="ready"}', values: 80x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="delayed"}', values: 0x40}
      - {series: 'ngrid_queue_elements{job="ngrid",instance="a",queue="orders",state="dead"}', values: 50x40}
      - {series: 'ngrid_queue_capacity_elements{job="ngrid",instance="a",queue="orders"}', values: 100x40}
    alert_rule_test:
      - {alertname: NGridQueueNearlyFull, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_subscription_full{job="ngrid",instance="a",topic="orders",queue="orders.mail"}', values: 1x40}
      - {series: 'ngrid_subscription_full{job="ngrid",instance="a",topic="orders",queue="orders.audit"}', values: 0x40}
    alert_rule_test:
      - alertname: NGridSubscriptionFull
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, topic: orders, queue: orders.mail, severity: critical}
            exp_annotations:
              summary: Topic orders refuses publications, because its subscription orders.mail is full.
              description: Consume, purge or delete the subscription, or raise its capacity.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_ready{job="ngrid",instance="a"}', values: 0x40}
      - {series: 'ngrid_subscription_full{job="ngrid",instance="a",topic="orders",queue="orders.mail"}', values: 1x40}
    alert_rule_test:
      - {alertname: NGridSubscriptionFull, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_has_leader{job="ngrid",instance="b"}', values: 1x40}
      - {series: 'ngrid_queue_pressure{job="ngrid",instance="a",queue="orders",resource="memory"}', values: 0.7x40}
      - {series: 'ngrid_queue_pressure{job="ngrid",instance="b",queue="orders",resource="memory"}', values: 0.71x40}
      - {series: 'ngrid_queue_pressure{job="ngrid",instance="a",queue="orders",resource="disk"}', values: 0.69x40}
      - {series: 'ngrid_node_memory_too_small{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_node_memory_too_small{job="ngrid",instance="b"}', values: 0x40}
    alert_rule_test:
      - alertname: NGridQueueNearItsShare
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, queue: orders, resource: memory, severity: warning}
            exp_annotations:
              summary: Queues use at least 70 % of their memory, and orders is among the largest.
              description: Consume or purge its elements and dead letters, or add memory or disk space, before its offers are rejected.
      - alertname: NGridNodeMemoryTooSmall
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: warning}
            exp_annotations:
              summary: a has too little memory for the queues.
              description: Raise its heap or queues.memory.max. Its findings show the sizes.

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_maps_memory_bytes{job="ngrid",instance="a"}', values: 95x40}
      - {series: 'ngrid_maps_memory_limit_bytes{job="ngrid",instance="a"}', values: 100x40}
    alert_rule_test:
      - alertname: NGridMapsMemoryNearlyFull
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, severity: warning}
            exp_annotations:
              summary: The maps of ngrid use at least 90 % of their memory.
              description: Remove entries, clear a map, or raise maps.memory.max on all nodes. The finding names the largest maps.
  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_maps_memory_bytes{job="ngrid",instance="a"}', values: 50x40}
      - {series: 'ngrid_maps_memory_limit_bytes{job="ngrid",instance="a"}', values: 100x40}
    alert_rule_test:
      - {alertname: NGridMapsMemoryNearlyFull, eval_time: 35m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_outbox_oldest_age_seconds{job="ngrid",instance="a"}', values: 0+60x40}
      - {series: 'ngrid_outbox_oldest_age_seconds{job="ngrid",instance="b"}', values: 2x40}
      - {series: 'ngrid_outbox_problem{job="ngrid",instance="b"}', values: 0x40}
      - {series: 'ngrid_outbox_problem{job="ngrid",instance="c"}', values: 1x40}
      - {series: 'ngrid_has_leader{job="ngrid",instance="c"}', values: 1x40}
      - {series: 'ngrid_findings{job="ngrid",instance="c",code="outbox-stalled",subject="node",name="node-3",severity="warning"}', values: 1x40}
    alert_rule_test:
      - {alertname: NGridFinding, eval_time: 35m, exp_alerts: []}
      - alertname: NGridOutboxStalled
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: warning}
            exp_annotations:
              summary: Rows wait in the outbox of a.
              description: The console and ngrid:findings give the cause, and what to do.
          - exp_labels: {job: ngrid, instance: c, severity: warning}
            exp_annotations:
              summary: Rows wait in the outbox of c.
              description: The console and ngrid:findings give the cause, and what to do.

  - interval: 1m
    input_series:
      - {series: 'ngrid_gateway_problem{job="ngrid",instance="a",protocol="amqp"}', values: 1x40}
      - {series: 'ngrid_gateway_problem{job="ngrid",instance="b",protocol="amqp"}', values: 0x40}
      - {series: 'ngrid_gateway_problem{job="ngrid",instance="b",protocol="jms"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridGatewayProblem
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, protocol: amqp, severity: warning}
            exp_annotations:
              summary: The amqp gateway of a does not accept connections as configured.
              description: Its port may be busy, or its configuration invalid. ngrid:status on that node gives the reason.
          - exp_labels: {job: ngrid, instance: b, protocol: jms, severity: warning}
            exp_annotations:
              summary: The file of a JMS connection factory is not applied on b.
              description: Its port may be busy, or its configuration invalid. ngrid:status on that node gives the reason.

  # Under any job name, a running cluster does not hide one that is down, however long.
  - interval: 1m
    input_series:
      - {series: 'up{job="pods",instance="a"}', values: 1x4 0x100 1x10}
      - {series: 'ngrid_node_info{job="pods",instance="a",cluster_name="shop"}', values: 1x4 stale _x99 1x10}
      - {series: 'up{job="pods",instance="b"}', values: 1x120}
      - {series: 'ngrid_node_info{job="pods",instance="b",cluster_name="bank"}', values: 1x120}
      - {series: 'up{job="pods",instance="other"}', values: 0x120}
    alert_rule_test:
      - alertname: NGridClusterDown
        eval_time: 100m
        exp_alerts:
          - exp_labels: {job: pods, cluster_name: shop, severity: critical}
            exp_annotations:
              summary: "No node of shop is running or can be scraped."
              description: Start the nodes, or repair the network. If the cluster was removed on purpose, the alert ends after an hour.
      - alertname: NGridTargetDown
        eval_time: 100m
        exp_alerts:
          - exp_labels: {job: pods, instance: a, severity: warning}
            exp_annotations:
              summary: "a cannot be scraped."
              description: Check that its process runs and that its HTTP port is reachable.
      - {alertname: NGridClusterDown, eval_time: 110m, exp_alerts: []}

  # All pods have disappeared.
  - interval: 1m
    input_series:
      - {series: 'up{job="pods",instance="a"}', values: 1x4 stale}
      - {series: 'ngrid_node_info{job="pods",instance="a",cluster_name="shop"}', values: 1x4 stale}
    alert_rule_test:
      - alertname: NGridClusterDown
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: pods, cluster_name: shop, severity: critical}
            exp_annotations:
              summary: "No node of shop is running or can be scraped."
              description: Start the nodes, or repair the network. If the cluster was removed on purpose, the alert ends after an hour.
      - {alertname: NGridClusterDown, eval_time: 70m, exp_alerts: []}

  # Prometheus has never reached a node in one namespace, and has reached one of two in the other.
  - interval: 1m
    input_series:
      - {series: 'up{job="ngrid",namespace="x",instance="a"}', values: 0x40}
      - {series: 'up{job="ngrid",namespace="y",instance="a"}', values: 0x40}
      - {series: 'up{job="ngrid",namespace="y",instance="b"}', values: 1x40}
      - {series: 'ngrid_node_info{job="ngrid",namespace="y",instance="b",cluster_name="shop"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridClusterDown
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, namespace: x, severity: critical}
            exp_annotations:
              summary: "No node of ngrid is running or can be scraped."
              description: Start the nodes, or repair the network. If the cluster was removed on purpose, the alert ends after an hour.

  # The leader of another cluster does not count.
  - interval: 1m
    input_series:
      - {series: 'ngrid_node_info{job="pods",instance="a",cluster_name="shop"}', values: 1x40}
      - {series: 'ngrid_has_leader{job="pods",instance="a"}', values: 0x40}
      - {series: 'ngrid_findings{job="pods",instance="a",code="no-leader",subject="cluster",severity="critical"}', values: 1x40}
      - {series: 'ngrid_node_info{job="pods",instance="b",cluster_name="bank"}', values: 1x40}
      - {series: 'ngrid_has_leader{job="pods",instance="b"}', values: 1x40}
      - {series: 'ngrid_writes_allowed{job="pods",instance="b"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridNoLeader
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: pods, cluster_name: shop, severity: critical}
            exp_annotations:
              summary: "shop has no leader."
              description: Calls fail. Start or reconnect the missing nodes.
      - {alertname: NGridNodeCutOff, eval_time: 35m, exp_alerts: []}
      - {alertname: NGridFinding, eval_time: 35m, exp_alerts: []}

  # One node is cut off from a working cluster.
  - interval: 1m
    input_series:
      - {series: 'ngrid_node_info{job="pods",instance="a",cluster_name="shop"}', values: 1x40}
      - {series: 'ngrid_findings{job="pods",instance="a",code="no-leader",subject="cluster",severity="critical"}', values: 1x40}
      - {series: 'ngrid_node_info{job="pods",instance="b",cluster_name="shop"}', values: 1x40}
      - {series: 'ngrid_writes_allowed{job="pods",instance="b"}', values: 1x40}
    alert_rule_test:
      - alertname: NGridNodeCutOff
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: pods, instance: a, cluster_name: shop, code: no-leader, severity: warning}
            exp_annotations:
              summary: "a cannot serve, although its cluster can: no-leader."
              description: Check its network and its peers. Run ngrid:status on it for the reason.

  # A finding raises one alert, and keeps its severity.
  - interval: 1m
    input_series:
      - {series: 'ngrid_node_info{job="pods",instance="a",cluster_name="shop"}', values: 1x40}
      - {series: 'ngrid_ready{job="pods",instance="a"}', values: 1x40}
      - {series: 'ngrid_findings{job="pods",instance="a",code="stalled",subject="queue",name="orders",severity="warning"}', values: 1x20 stale}
      - {series: 'ngrid_findings{job="pods",instance="a",code="not-selected",subject="queue",name="mail",severity="warning"}', values: 1x20 stale}
      - {series: 'ngrid_findings{job="pods",instance="a",code="dead-letters",subject="queue",name="orders",severity="warning"}', values: 1x20 stale}
      - {series: 'ngrid_findings{job="pods",instance="a",code="shortage",subject="node",name="node-1",severity="critical"}', values: 1x20 stale}
      - {series: 'ngrid_findings{job="pods",instance="a",code="codec-missing",subject="topic",name="news",severity="warning"}', values: 1x20 stale}
    alert_rule_test:
      - alertname: NGridQueueStuck
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: pods, cluster_name: shop, queue: orders, code: stalled, severity: warning}
            exp_annotations:
              summary: "Queue orders is stuck: stalled."
              description: The console and ngrid:findings name the element or consumer, and what to do.
          - exp_labels: {job: pods, cluster_name: shop, queue: mail, code: not-selected, severity: warning}
            exp_annotations:
              summary: "Queue mail is stuck: not-selected."
              description: The console and ngrid:findings name the element or consumer, and what to do.
      - alertname: NGridFinding
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: pods, cluster_name: shop, code: shortage, subject: node, name: node-1, severity: critical}
            exp_annotations:
              summary: "The node node-1 has the finding shortage."
              description: The console and ngrid:findings describe it, and what to do.
          - exp_labels: {job: pods, cluster_name: shop, code: codec-missing, subject: topic, name: news, severity: warning}
            exp_annotations:
              summary: "The topic news has the finding codec-missing."
              description: The console and ngrid:findings describe it, and what to do.
      - {alertname: NGridQueueStuck, eval_time: 25m, exp_alerts: []}
      - {alertname: NGridFinding, eval_time: 25m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_findings{job="ngrid",instance="a",code="maps-memory",subject="cluster",severity="warning"}', values: 1x20 stale}
      - {series: 'ngrid_findings{job="ngrid",instance="a",code="maps-memory",subject="cluster",severity="critical"}', values: _x21 1x19}
    alert_rule_test:
      - {alertname: NGridFinding, eval_time: 15m, exp_alerts: []}
      - alertname: NGridFinding
        eval_time: 35m
        exp_alerts:
          - exp_labels: {job: ngrid, code: maps-memory, subject: cluster, severity: critical}
            exp_annotations:
              summary: "The cluster ngrid has the finding maps-memory."
              description: The console and ngrid:findings describe it, and what to do.

  - interval: 1m
    input_series:
      - {series: 'ngrid_storage_repaired_files_total{job="ngrid",instance="a"}', values: 0x10 1x80}
    alert_rule_test:
      - {alertname: NGridStorageRepaired, eval_time: 5m, exp_alerts: []}
      - alertname: NGridStorageRepaired
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: ngrid, instance: a, severity: warning}
            exp_annotations:
              summary: a has repaired damaged files within the last hour.
              description: Check its disk and memory for faults, and replace the disk if this repeats.
      - {alertname: NGridStorageRepaired, eval_time: 80m, exp_alerts: []}

  - interval: 1m
    input_series:
      - {series: 'ngrid_has_leader{job="ngrid",instance="a"}', values: 1x40}
      - {series: 'ngrid_findings{job="ngrid",instance="a",code="backup-failed",subject="node",name="node-1",severity="warning"}', values: 1x20 stale}
      - {series: 'ngrid_findings{job="ngrid",instance="a",code="backup-overdue",subject="node",name="node-2",severity="warning"}', values: 1x20 stale}
    alert_rule_test:
      - {alertname: NGridBackupMissing, eval_time: 6m, exp_alerts: []}
      - {alertname: NGridFinding, eval_time: 15m, exp_alerts: []}
      - alertname: NGridBackupMissing
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: ngrid, code: backup-failed, name: node-1, severity: warning}
            exp_annotations:
              summary: The scheduled backup of node-1 has failed.
              description: The console and ngrid:findings give the cause, and the age of the last good backup.
          - exp_labels: {job: ngrid, code: backup-overdue, name: node-2, severity: warning}
            exp_annotations:
              summary: The scheduled backup of node-2 is overdue.
              description: The console and ngrid:findings give the cause, and the age of the last good backup.
      - {alertname: NGridBackupMissing, eval_time: 25m, exp_alerts: []}

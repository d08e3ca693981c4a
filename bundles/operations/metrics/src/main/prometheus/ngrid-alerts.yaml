# Alert rules for Prometheus; prometheus.yaml scrapes the nodes. See docs/operate/alerts.md.
# Nodes form one cluster if they have the same job, the same optional labels namespace and cluster, and the same cluster name.
groups:
  - name: ngrid-nodes
    rules:
      # The running nodes, with the names of their clusters.
      - record: ngrid:node
        expr: |
          group by (job, namespace, cluster, instance, cluster_name) (ngrid_node_info)
          or on (job, namespace, cluster, instance) group by (job, namespace, cluster, instance) (ngrid_has_leader)

      # The nodes whose figures are current.
      - record: ngrid:ready_node
        expr: ngrid:node and on (job, namespace, cluster, instance) ngrid_ready == 1

      # The targets that run a node, have run one, or are labelled as NGrid. The rule reads its own previous result.
      - record: ngrid:target
        expr: |
          ngrid:node
          or on (job, namespace, cluster, instance) (ngrid:target and on (job, namespace, cluster, instance) up)
          or on (job, namespace, cluster, instance) group by (job, namespace, cluster, instance) (
            up{job=~".*ngrid.*"} or up{app_kubernetes_io_name="ngrid"})

      # The first part also covers targets that have disappeared, and the second those that have never answered.
      - alert: NGridClusterDown
        expr: |
          (
            group by (job, namespace, cluster, cluster_name) (
              ngrid:target{cluster_name!=""} or last_over_time(ngrid:node{cluster_name!=""}[1h]))
            unless on (job, namespace, cluster, cluster_name) ngrid:node
          ) or on (job, namespace, cluster) (
            group by (job, namespace, cluster) (ngrid:target)
            unless on (job, namespace, cluster) (ngrid:target and on (job, namespace, cluster, instance) up == 1)
          )
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No node of {{ or $labels.cluster_name $labels.job }} is running or can be scraped."
          description: Start the nodes, or repair the network. If the cluster was removed on purpose, the alert ends after an hour.

      - alert: NGridTargetDown
        expr: up == 0 and on (job, namespace, cluster, instance) ngrid:target
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped."
          description: Check that its process runs and that its HTTP port is reachable.

      - alert: NGridNodeNotRunning
        expr: ngrid_node_running == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} runs Karaf but no node."
          description: Its log names the configuration or resource that prevents the start.

      - alert: NGridNodeOutOfService
        expr: ngrid_node_state{state=~"degraded|refused"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is {{ $labels.state }}."
          description: A restart alone does not help. Run ngrid:status on it for the reason.

      - alert: NGridNoLeader
        expr: |
          max by (job, namespace, cluster, cluster_name) (
            ngrid_has_leader * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.cluster_name $labels.job }} has no leader."
          description: Calls fail. Start or reconnect the missing nodes.

      - alert: NGridWritesRefused
        expr: |
          max by (job, namespace, cluster, cluster_name) (
            ngrid_writes_allowed * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node) == 0
          and max by (job, namespace, cluster, cluster_name) (
            ngrid_has_leader * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ or $labels.cluster_name $labels.job }} refuses writes."
          description: Free disk space, or start the missing nodes.

      - alert: NGridVoterMissing
        expr: |
          max by (job, namespace, cluster, cluster_name) (
            ((ngrid_voters - ngrid_voters_reachable) and ngrid_is_leader == 1)
            * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster_name $labels.job }} is missing {{ $value }} of its voters."
          description: Start or replace them before another node fails. ngrid:status lists them.

      - alert: NGridFrequentLeaderChanges
        expr: |
          max by (job, namespace, cluster, cluster_name) (
            increase(ngrid_leader_changes_total[15m]) * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node) > 6
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.cluster_name $labels.job }} changes its leader frequently."
          description: Check the network, disks and garbage collection, or raise election.timeout.

      - alert: NGridNodeLagging
        expr: ngrid_lag_entries > 10000
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is far behind the leader."
          description: Check its disk, network and CPU.

      - alert: NGridSlowDisk
        expr: histogram_quantile(0.9, rate(ngrid_fsync_duration_seconds_bucket[5m])) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} needs more than 100 ms for one fsync in ten."
          description: Check its disk for other load or faults. If it leads, transfer leadership.

      - alert: NGridDiskLow
        expr: ngrid_disk_free_bytes / ngrid_disk_size_bytes < 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has less than a tenth of its disk free."
          description: Free space, drain queues or enlarge the disk.

      - alert: NGridDiskFull
        expr: ngrid_disk_state{state="full"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has a full disk."
          description: Free space; the node resumes automatically.

      # A repair usually ends before NGridFinding would report the damage.
      - alert: NGridStorageRepaired
        expr: increase(ngrid_storage_repaired_files_total[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has repaired damaged files within the last hour."
          description: Check its disk and memory for faults, and replace the disk if this repeats.

      - alert: NGridCertificateExpiring
        expr: ngrid_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The {{ with $labels.protocol }}{{ . }} {{ end }}certificate of {{ $labels.instance }} expires within 30 days."
          description: Replace it; the node reloads it without a restart.

      - alert: NGridCertificateExpiringSoon
        expr: ngrid_certificate_expiry_timestamp_seconds - time() < 7 * 86400
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "The {{ with $labels.protocol }}{{ . }} {{ end }}certificate of {{ $labels.instance }} expires within 7 days."
          description: Replace it now; with an expired certificate, new connections fail.

      - alert: NGridFileRefused
        expr: ngrid_refused_files > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has rejected a configuration file, certificate or listener service."
          description: Correct it before the node restarts. ngrid:check names it.

  # Every node holds every queue, so nodes are combined by max. A node that is not ready may have outdated figures.
  # No node is ready during an election, which must not end these alerts.
  - name: ngrid-data
    rules:
      - alert: NGridDeadLetters
        expr: |
          max by (job, namespace, cluster, cluster_name, queue) (
            ngrid_queue_elements{state="dead"} * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) > 0
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Queue {{ $labels.queue }} has dead letters."
          description: Read the reasons in the console and fix the cause; then retry or delete them.

      - alert: NGridQueueWithoutConsumer
        expr: |
          max by (job, namespace, cluster, cluster_name, queue) (
            ngrid_queue_elements{state="ready"} * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) > 0
          and max by (job, namespace, cluster, cluster_name, queue) (
            ngrid_queue_consumers * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node) == 0
          unless max by (job, namespace, cluster, cluster_name, queue) (
            ngrid_queue_paused * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) == 1
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Queue {{ $labels.queue }} has ready elements and no consumer."
          description: Start the bundle or client that consumes it, or delete the queue.

      - alert: NGridQueueBacklogOld
        expr: |
          max by (job, namespace, cluster, cluster_name, queue) (
            ngrid_queue_oldest_age_seconds * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) > 900
          and max by (job, namespace, cluster, cluster_name, queue) (
            ngrid_queue_elements{state="ready"} * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) > 0
          and max by (job, namespace, cluster, cluster_name, queue) (
            ngrid_queue_consumers * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node) > 0
          unless max by (job, namespace, cluster, cluster_name, queue) (
            ngrid_queue_paused * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) == 1
          unless max by (job, namespace, cluster, cluster_name, queue) (
            max_over_time(ngrid_queue_limited{limit=~"delivery.rate|key.rate|release"}[5m])
            * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) == 1
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Queue {{ $labels.queue }} has a backlog and an element older than 15 minutes."
          description: Add consumers, or check the log of the node that holds its in-flight elements.

      - alert: NGridQueuePaused
        expr: |
          max by (job, namespace, cluster, cluster_name, queue) (
            ngrid_queue_paused * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) == 1
        for: 30m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Queue {{ $labels.queue }} has been paused for 30 minutes."
          description: Resume it when its consumers may continue. The events show who paused it.

      - alert: NGridQueueNearlyFull
        expr: |
          max by (job, namespace, cluster, cluster_name, queue) (
            sum without (state) (ngrid_queue_elements{state!="dead"}) / ngrid_queue_capacity_elements
            * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) >= 0.9
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Queue {{ $labels.queue }} is at least 90 % full."
          description: Add consumers or raise its capacity.

      - alert: NGridSubscriptionFull
        expr: |
          max by (job, namespace, cluster, cluster_name, topic, queue) (
            ngrid_subscription_full * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node) == 1
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Topic {{ $labels.topic }} refuses publications, because its subscription {{ $labels.queue }} is full."
          description: Consume, purge or delete the subscription, or raise its capacity.

      - alert: NGridQueueNearItsShare
        expr: |
          max by (job, namespace, cluster, cluster_name, queue, resource) (
            ngrid_queue_pressure * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node) >= 0.7
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Queues use at least 70 % of their {{ $labels.resource }}, and {{ $labels.queue }} is among the largest."
          description: Consume or purge its elements and dead letters, or add memory or disk space, before its offers are rejected.

      - alert: NGridNodeMemoryTooSmall
        expr: ngrid_node_memory_too_small == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has too little memory for the queues."
          description: Raise its heap or queues.memory.max. Its findings show the sizes.

      - alert: NGridMapsMemoryNearlyFull
        expr: |
          max by (job, namespace, cluster, cluster_name) (
            ngrid_maps_memory_bytes / ngrid_maps_memory_limit_bytes * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node) >= 0.9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The maps of {{ or $labels.cluster_name $labels.job }} use at least 90 % of their memory."
          description: Remove entries, clear a map, or raise maps.memory.max on all nodes. The finding names the largest maps.

      - alert: NGridGatewayProblem
        expr: ngrid_gateway_problem == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ if match "^(jms|jakarta)$" $labels.protocol }}The file of a JMS connection factory is not applied on {{ $labels.instance }}.{{ else }}The
            {{ $labels.protocol }} gateway of {{ $labels.instance }} does not accept connections as configured.{{ end }}
          description: Its port may be busy, or its configuration invalid. ngrid:status on that node gives the reason.

      - alert: NGridOutboxStalled
        expr: ngrid_outbox_oldest_age_seconds > 300 or ngrid_outbox_problem == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Rows wait in the outbox of {{ $labels.instance }}.
          description: The console and ngrid:findings give the cause, and what to do.

  # These alerts repeat the findings that no rule above covers. See docs/operate/findings.md.
  - name: ngrid-findings
    rules:
      - alert: NGridQueueStuck
        expr: |
          max by (job, namespace, cluster, cluster_name, code, queue) (
            label_replace(ngrid_findings{subject="queue", code=~"key-blocked|handler-hung|retrying|stalled|not-selected|codec-missing"}, "queue", "$1", "name", "(.*)")
            * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:ready_node)
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Queue {{ $labels.queue }} is stuck: {{ $labels.code }}."
          description: The console and ngrid:findings name the element or consumer, and what to do.

      - alert: NGridNodeCutOff
        expr: |
          max by (job, namespace, cluster, instance, cluster_name, code) (
            ngrid_findings{code=~"forming|no-leader|writes-refused"} * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node)
          and on (job, namespace, cluster, cluster_name) (
            ngrid_writes_allowed * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node == 1)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot serve, although its cluster can: {{ $labels.code }}."
          description: Check its network and its peers. Run ngrid:status on it for the reason.

      # The delay lets the node try again once.
      - alert: NGridBackupMissing
        expr: |
          max by (job, namespace, cluster, cluster_name, code, name) (
            ngrid_findings{code=~"backup-failed|backup-overdue"} * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The scheduled backup of {{ $labels.name }} {{ if eq $labels.code "backup-failed" }}has failed{{ else }}is overdue{{ end }}.'
          description: The console and ngrid:findings give the cause, and the age of the last good backup.

      # It has the severity of the finding.
      - alert: NGridFinding
        expr: |
          max by (job, namespace, cluster, cluster_name, severity, code, subject, name) (
            (
              ngrid_findings{
                code!~"forming|no-leader|writes-refused|node-degraded|node-refused|node-lagging|node-memory|disk-full|disk-low|certificate",
                code!~"file-refused|listener-refused|gateway|subscription-full|queue-full|no-consumer|paused|dead-letters|backup-failed|backup-overdue",
                code!="outbox-stalled"}
              unless ngrid_findings{code="maps-memory", severity="warning"}
              unless ngrid_findings{subject="queue", code=~"key-blocked|handler-hung|retrying|stalled|not-selected|codec-missing|queue-memory|queue-disk"}
            ) * on (job, namespace, cluster, instance) group_left (cluster_name) ngrid:node)
        for: 3m
        annotations:
          summary: "The {{ $labels.subject }} {{ or $labels.name $labels.cluster_name $labels.job }} has the finding {{ $labels.code }}."
          description: The console and ngrid:findings describe it, and what to do.

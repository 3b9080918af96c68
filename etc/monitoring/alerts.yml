# Prometheus alert rules for raftns. docs/operations/monitoring.md says how to load them.
#
# The nodes of one cluster are the targets that agree in the labels cluster, namespace and job. Any of these may be
# absent, but two clusters must differ in at least one. Scrape at least every 30 s.
#
# A target with the label pod is known by that label, because a replaced pod has another address and other labels.
#
# The source tree has unit tests beside this file: promtool test rules alerts-test.yml
groups:
  - name: raftns-cluster
    rules:
      - alert: RaftnsClusterDown
        expr: |
          count by (cluster, namespace, job) (last_over_time(raftns_live[6h]))
            unless on (cluster, namespace, job) raftns_live
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No node of {{ $labels.job }} can be scraped.
          description: >-
            Unless only the HTTP ports are cut off, clients get no routes. Run `ns status`, and start the nodes.
            The alert ends by itself after six hours.

      # A follower's recent contact proves that there is a leader, even if that one cannot be scraped.
      - alert: RaftnsNoLeader
        expr: |
          count by (cluster, namespace, job) (raftns_live)
            unless on (cluster, namespace, job) raftns_leader == 1
            unless on (cluster, namespace, job) (raftns_leader_age_seconds >= 0 and raftns_leader_age_seconds < 10)
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has no leader."
          description: >-
            No change is stored, and no master is elected. Start the nodes that are down, or repair the network
            between the Raft ports. If a majority is lost for ever, see "A lost majority" in the recovery guide.

      - alert: RaftnsSeveralLeaders
        expr: sum by (cluster, namespace, job) (raftns_leader) > 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has {{ $value }} leaders."
          description: >-
            Run `ns status`. If the nodes serve two histories, see "Old members that return" in the recovery guide. If
            they are two clusters, give their targets different cluster labels.

      - alert: RaftnsAlarm
        expr: raftns_alarms > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ or $labels.pod $labels.instance }} has found a node with another state, or another history with a leader.
          description: >-
            Clients may get different routes from different nodes. `ns status` names the cause. See "A digest mismatch"
            or "Old members that return" in the recovery guide.

      # The leader and the voters that it reaches are a bare majority. One or two voters are never more than that.
      - alert: RaftnsNoFailureTolerated
        expr: |
          1 + sum by (cluster, namespace, job) (raftns_follower_reachable{role="voter"})
            <= 1 + floor(max by (cluster, namespace, job) (raftns_voters >= 3) / 2)
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} loses its majority if one more voter fails."
          description: >-
            Restart no other node. `ns member list` shows which voters are missing; start or replace them.

      - alert: RaftnsFollowerUnreachable
        expr: min by (cluster, namespace, job, follower) (raftns_follower_reachable) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The leader of {{ $labels.job }} cannot reach node {{ $labels.follower }}.
          description: >-
            Start the node, or check its Raft port. Its /readyz says what it waits for. If it is lost for ever, remove
            it with `ns member remove`.

      - alert: RaftnsFollowerLagging
        expr: |
          max by (cluster, namespace, job, follower) (raftns_follower_lag_entries and raftns_follower_reachable == 1)
            > 1000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.follower }} of {{ $labels.job }} is {{ $value }} entries behind the leader.
          description: It serves old routes. Check its disk, its CPU and the network between it and the leader.

      # A rolling restart of five nodes causes at most five elections.
      - alert: RaftnsFrequentElections
        expr: max by (cluster, namespace, job) (changes(raftns_term[15m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has had {{ $value }} elections in 15 minutes."
          description: >-
            Writes wait during each. Look for a slow disk, long pauses or packet loss. With raft.profile=fast, change to
            steady.

      - alert: RaftnsSlowCommits
        expr: |
          histogram_quantile(0.99,
            sum by (cluster, namespace, job, le) (rate(raftns_commit_duration_seconds_bucket[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The slowest 1 % of the commits of {{ $labels.job }} take {{ $value | humanizeDuration }}.
          description: >-
            Brokers before 5.0 wait only 6 s for a registration. Check the fsync time of each node, the network between
            the nodes, and whether many brokers register at once.

      - alert: RaftnsVersionsDiffer
        expr: >-
          count by (cluster, namespace, job) (count by (cluster, namespace, job, version, build) (raftns_build_info)) > 1
        for: 4h
        labels:
          severity: info
        annotations:
          summary: The nodes of {{ $labels.job }} run {{ $value }} different versions or builds.
          description: >-
            Finish the rolling upgrade, with the same archive on every node. Until then a node with damaged data may
            not heal. `raftns_build_info` shows each node's version and build.

      # A node that lags may not know the last backup, so one node that knows a recent one is enough.
      - alert: RaftnsBackupOverdue
        expr: |
          max by (cluster, namespace, job) (raftns_backup_max_age_seconds) > 0
            unless min by (cluster, namespace, job) (raftns_backup_age_seconds >= 0)
              <= max by (cluster, namespace, job) (raftns_backup_max_age_seconds)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has no backup from the last {{ $value | humanizeDuration }}."
          description: >-
            Read `journalctl -u raftns-backup`, or the log of the CronJob's last pod, and start the job again. To
            expect backups less often or not at all, see "The alert" in the backup guide.

  - name: raftns-node
    rules:
      # A pod that is pending is no target, and neither is one that was removed on purpose. It counts as removed if
      # all members have been scraped since it was last seen. One that has never run is known by its container or label.
      - alert: RaftnsNodeDown
        expr: |
          up{pod=""} == 0 and on (cluster, namespace, job, instance) last_over_time(raftns_live[6h])
          or label_replace(
            count by (cluster, namespace, job, pod) (
              last_over_time(raftns_live{pod!=""}[6h])
                unless on (cluster, namespace, job, pod)
                  max_over_time(timestamp(count by (cluster, namespace, job, pod) (raftns_live{pod!=""}))[6h:15s])
                  < on (cluster, namespace, job) group_left ()
                  max_over_time(timestamp(count by (cluster, namespace, job) (raftns_live{pod!=""})
                    >= max by (cluster, namespace, job) (raftns_members{pod!=""} > 0))[6h:15s])
              or up{pod!="", container="raftns"} or up{pod!="", app_kubernetes_io_name="raftns"}
            ) unless on (cluster, namespace, job, pod) raftns_live,
            "instance", "$1", "pod", "(.*)")
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.pod $labels.instance }} cannot be scraped."
          description: >-
            If the process has ended, read its exit code and last log lines, and start it. If it is frozen, kill it
            first. The alert ends by itself after six hours; RaftnsFollowerUnreachable does not.

      - alert: RaftnsNodeRestarted
        expr: |
          changes(process_start_time_seconds{pod=""}[15m]) > 0 and raftns_live
          or label_replace(
            changes(max by (cluster, namespace, job, pod) (process_start_time_seconds and raftns_live{pod!=""})[15m:15s])
              > 0,
            "instance", "$1", "pod", "(.*)")
        labels:
          severity: info
        annotations:
          summary: "{{ or $labels.pod $labels.instance }} has restarted."
          description: If that was not planned, read the exit code and the last log lines of the former process.

      - alert: RaftnsNodeKeepsRestarting
        expr: |
          changes(process_start_time_seconds{pod=""}[30m]) > 2 and last_over_time(raftns_live[30m])
          or label_replace(
            changes(max by (cluster, namespace, job, pod) (process_start_time_seconds and raftns_live{pod!=""})[30m:15s])
              > 2,
            "instance", "$1", "pod", "(.*)")
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.pod $labels.instance }} has restarted {{ $value }} times in 30 minutes."
          description: Find its exit code under "Symptoms" in the recovery guide.

      - alert: RaftnsNodeStuck
        expr: raftns_live == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: A watched thread of {{ or $labels.pod $labels.instance }} makes no progress.
          description: Its /livez names the thread. Take a thread dump, check the disk, and restart the node.

      - alert: RaftnsNodeNotReady
        expr: raftns_ready == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.pod $labels.instance }} is not ready."
          description: Its /readyz says why. See "A node that waits" in the recovery guide.

      - alert: RaftnsNodeStale
        expr: raftns_leader_age_seconds > 10 or raftns_leader_age_seconds == -1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.pod $labels.instance }} has no contact with a leader, or cannot catch up with it."
          description: Its routes may be out of date. Check the network between its Raft port and the other nodes'.

      - alert: RaftnsNodeUnreachable
        expr: raftns_unreachable == 1
        labels:
          severity: warning
        annotations:
          summary: Some members have been unable to call {{ or $labels.pod $labels.instance }} for a minute.
          description: "`ns status` names them. Check the firewall of its Raft port, and the address that it announces."

      - alert: RaftnsApplyStalled
        expr: |
          raftns_applied_index
            < on (cluster, namespace, job) group_left ()
              max by (cluster, namespace, job) (raftns_applied_index offset 1m)
          and changes(raftns_applied_index[2m]) == 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.pod $labels.instance }} applies no entries, while other nodes do."
          description: >-
            If the leader does not reach it, repair the network. Otherwise take a thread dump and restart the node.

      - alert: RaftnsOverloaded
        expr: rate(raftns_sheds_total[2m]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.pod $labels.instance }} keeps rejecting requests of the class {{ $labels.lane }}."
          description: >-
            Look for a client or broker that floods the node. Otherwise give it more CPU, and more heap if it rejects
            registrations.

      - alert: RaftnsSlowDisk
        expr: raftns_disk_sync_seconds >= 0.15
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: Every fsync of {{ or $labels.pod $labels.instance }} takes at least {{ $value | humanizeDuration }}.
          description: >-
            An election needs seven, and may fail beyond 2 s for each. Check whether the volume is throttled, or move
            the data directory to a faster disk.

      - alert: RaftnsLogLinesDropped
        expr: increase(raftns_log_lines_dropped_total[10m]) > 0
        labels:
          severity: warning
        annotations:
          summary: The node {{ or $labels.pod $labels.instance }} drops log lines, which may include audit lines.
          description: >-
            Check the program that reads its standard output, or the disk of raft.logDir.

      - alert: RaftnsSlowFsync
        expr: histogram_quantile(0.99, rate(raftns_log_fsync_duration_seconds_bucket[5m])) > 0.25
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            The slowest 1 % of the log writes of {{ or $labels.pod $labels.instance }} take {{ $value | humanizeDuration }}.
          description: >-
            A slow disk delays commits and causes elections. Move the data directory to a disk that no broker writes to.

      - alert: RaftnsDiskFilling
        expr: (raftns_space_free_bytes >= 0) < 4 * raftns_space_least_bytes
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The data directory of {{ or $labels.pod $labels.instance }} has {{ $value | humanize1024 }}B free.
          description: Make room before it falls below raft.minFreeBytes. See "A full disk" in the recovery guide.

      - alert: RaftnsDiskFull
        expr: (raftns_space_free_bytes >= 0) < raftns_space_least_bytes
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The data directory of {{ or $labels.pod $labels.instance }} has less than raft.minFreeBytes free.
          description: >-
            The node is not ready, and only answers lookups once a write fails. Make room.
            See "A full disk" in the recovery guide.

      - alert: RaftnsHeapNearlyFull
        expr: jvm_gc_live_data_size_bytes / (jvm_gc_max_data_size_bytes > 0) > 0.85 and raftns_live
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: >-
            Live data fills {{ $value | humanizePercentage }} of the heap of {{ or $labels.pod $labels.instance }}.
          description: The node exits when the heap is full. Raise it, on one node after the other.

      - alert: RaftnsCertificateExpiring
        expr: (raftns_tls_certificate_expiry_timestamp_seconds > 0) - time() < 14 * 24 * 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The TLS certificate of {{ or $labels.pod $labels.instance }} expires within 14 days, or has expired.
          description: Replace the certificate and key files. The node loads them without a restart.

      - alert: RaftnsRaftCertificateExpiring
        expr: (raftns_raft_certificate_expiry_timestamp_seconds > 0) - time() < 14 * 24 * 3600
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The Raft certificate of {{ or $labels.pod $labels.instance }} expires within 14 days, or has expired.
          description: >-
            The node drops out of the cluster when it expires. Replace the files of raft.tls.certPath and
            raft.tls.keyPath. The node loads them without a restart.

      - alert: RaftnsCertificateRefused
        expr: |
          increase(raftns_tls_reloads_total{result="refused"}[1h]) > 0
            unless ignoring (result) increase(raftns_tls_reloads_total{result="renewed"}[1h]) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ or $labels.pod $labels.instance }} cannot use its changed certificate files, and keeps the old certificate.
          description: Search its log for event=tls-refused, and correct the files before the node restarts.

      - alert: RaftnsRaftPortOpen
        expr: raftns_raft_port_open == 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.pod $labels.instance }} accepts Raft peers that do not have the cluster key."
          description: An upgrade is not finalized. When all nodes run the new release, run `ns upgrade finalize`.

      - alert: RaftnsAccessPolicyRefused
        expr: raftns_access_policy_refused == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ or $labels.pod $labels.instance }} cannot use its changed access policy, and keeps the former one.
          description: "`ns status` names the line and the cause. Correct it, or the node will refuse its next start."

      - alert: RaftnsControllerMissing
        expr: raftns_controller_missing == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ or $labels.pod $labels.instance }} has enableControllerInNamesrv=true, but runs no controller."
          description: >-
            Brokers that rely on it get no new master when theirs fails. Set raft.controllerPort as the failover guide
            describes, or run RocketMQ's mqcontroller and remove the key.

  - name: raftns-brokers
    rules:
      - alert: RaftnsNoBrokers
        expr: |
          max by (cluster, namespace, job) (raftns_brokers) == 0
            and max by (cluster, namespace, job) (max_over_time(raftns_brokers[6h])) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: All brokers have left {{ $labels.job }}.
          description: >-
            No topic has a route. `ns events` says why they left. Check the brokers, and the network between them and
            the nodes.

      - alert: RaftnsBrokersFenced
        expr: max by (cluster, namespace, job) (raftns_brokers_fenced) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has fenced {{ $value }} silent brokers."
          description: >-
            Sends to a hung master fail, except those of unordered topics and those that the agent moves. `ns brokers`
            names each broker, and the topics for which it is closed. Check whether they hang or have lost their host
            or network.

      - alert: RaftnsBrokersLost
        expr: max by (cluster, namespace, job) (raftns_brokers_lost) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} brokers have left {{ $labels.job }} without unregistering."
          description: >-
            They crashed, hang or are cut off. The console's overview and `ns events` name them. The alert ends when
            they are back, or after 24 hours. Drain a broker before you retire it.

      - alert: RaftnsBrokerNameWithoutMaster
        expr: max by (cluster, namespace, job) (raftns_broker_names_without_master) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} broker names of {{ $labels.job }} have no master."
          description: >-
            They take no messages. The console's overview names them. Bring the master back. A slave that is made the
            master may lack the latest messages, which are then lost.

      - alert: RaftnsOldWipe
        expr: max by (cluster, namespace, job) (raftns_old_wipes) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} broker names of {{ $labels.job }} got wipeWritePerm over an hour ago."
          description: >-
            They take no messages. `ns brokers` names them. Run `ns undrain NAME` to end the wipe, or `ns drain NAME` if
            it is meant to last.

      - alert: RaftnsRoutesProvisional
        expr: max by (cluster, namespace, job) (raftns_routes_provisional) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A node of {{ $labels.job }} gives provisional routes.
          description: >-
            It has no leader and follows the brokers that reach it, so nodes may give different routes. `ns status`
            names it. See "A lost majority" in the recovery guide.

      - alert: RaftnsBrokerAvoided
        expr: >-
          sum by (cluster, namespace, job, broker) (raftns_broker_avoiding_applications)
          >= sum by (cluster, namespace, job, broker) (raftns_broker_applications) / 2
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.broker }} is avoided by {{ $value }} of
            {{ with printf "sum(raftns_broker_applications{cluster=%q,namespace=%q,job=%q,broker=%q})"
            $labels.cluster $labels.namespace $labels.job $labels.broker | query }}{{ . | first | value }}{{ end }}
            applications.
          description: >-
            It lets their sends wait, or refuses them. Check its disk, load and log. `ns clients` names the hosts.

      - alert: RaftnsFailoverGroupWithoutMaster
        expr: max by (cluster, namespace, job) (raftns_failover_groups_without_master) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} broker groups of {{ $labels.job }} have no live master."
          description: No replica could be elected. `ns failover status` names the groups, and says what to do.

      - alert: RaftnsFailoverGroupHeld
        expr: max by (cluster, namespace, job) (raftns_failover_groups_held) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} broker groups of {{ $labels.job }} are held."
          description: They get no new master. `ns failover status` says why. See "Held groups" in the failover guide.

      - alert: RaftnsNoSlaveInSync
        expr: max by (cluster, namespace, job) (raftns_failover_groups_without_successor) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} broker groups of {{ $labels.job }} have no live slave in their SyncStateSet."
          description: Their masters cannot be replaced. `ns failover status` says what to do.

      - alert: RaftnsMasterElected
        expr: sum by (cluster, namespace, job) (increase(raftns_failover_elections_total[15m])) > 0
        for: 1m
        labels:
          severity: info
        annotations:
          summary: "A broker group of {{ $labels.job }} had an election."
          description: If that was not planned, `ns events` gives the cause.

      - alert: RaftnsSelfPreservation
        expr: max by (cluster, namespace, job) (raftns_self_preservation) == 1
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: So many brokers of {{ $labels.job }} are silent that failed probes cause no fence.
          description: >-
            Routes may name dead brokers, which are removed after a second lease. Check the network between the
            brokers and the nodes. `ns brokers` shows the last heartbeats.

      - alert: RaftnsRegistrationsFailing
        expr: sum by (cluster, namespace, job) (rate(raftns_registrations_total{result="failed"}[2m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Registrations at {{ $labels.job }} keep failing.
          description: >-
            New brokers and topics reach the routes late or never. Run `ns status` to check for a leader, and see
            raftns_sheds_total for overload.

      - alert: RaftnsBrokerNameConflict
        expr: sum by (cluster, namespace, job) (increase(raftns_broker_conflicts_total[15m])) > 0
        labels:
          severity: info
        annotations:
          summary: Two brokers of {{ $labels.job }} claim one name.
          description: >-
            The leader's log names them under event=broker-name-conflict. Unless one broker has just moved to another
            address, give one of them its own name or id. The second gets the name while the first is down, so either
            may hold unread messages. See "Two brokers claim one name" in the troubleshooting guide.

      - alert: RaftnsWritePermissionWiped
        expr: max by (cluster, namespace, job) (raftns_write_masks) > 0
        for: 2h
        labels:
          severity: info
        annotations:
          summary: "{{ $value }} broker names of {{ $labels.job }} have had no write permission for two hours."
          description: >-
            `ns brokers` names them. If their maintenance is over, run `mqadmin addWritePerm` or `ns undrain`.

      - alert: RaftnsTableNearlyFull
        expr: max by (cluster, namespace, job) (raftns_table_bytes / raftns_table_limit_bytes) > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The route table of {{ $labels.job }} is at {{ $value | humanizePercentage }} of its quota.
          description: >-
            New topics and brokers will soon be refused. Delete unused topics, or raise raft.tableBytesMax and the heap
            on all nodes.

      - alert: RaftnsTableFull
        expr: sum by (cluster, namespace, job) (increase(raftns_table_refusals_total[5m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} refuses new topics and brokers because its route table is full."
          description: "`ns status` names the brokers that are refused. See \"A full table\" in the troubleshooting guide."

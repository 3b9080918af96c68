# Unit tests of the alert rules: promtool test rules alerts-test.yml
#
# Each test lists all alerts that fire, so it also shows that no other does. Cluster a has the fault. Cluster b is well,
# and must neither fire nor hide the fault of a.
rule_files:
  - alerts.yml
evaluation_interval: 30s

tests:
  - name: all nodes disappear
    interval: 1m
    input_series:
      - {series: 'raftns_live{cluster="a",instance="n1"}', values: '1 1 stale'}
      - {series: 'raftns_live{cluster="b",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="a",instance="n1"}', values: '1 1 stale'}
      - {series: 'raftns_leader{cluster="b",instance="n1"}', values: '1+0x30'}
    promql_expr_test:
      - expr: &firing count by (alertname, cluster, instance) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RaftnsClusterDown",cluster="a"}', value: 1}

  - name: no node leads
    interval: 1m
    input_series:
      - {series: 'raftns_live{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_live{cluster="b",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="a",instance="n1"}', values: '1 1 0+0x28'}
      - {series: 'raftns_leader{cluster="b",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader_age_seconds{cluster="a",instance="n1"}', values: '0 0 20+60x28'}
      - {series: 'raftns_leader_age_seconds{cluster="b",instance="n1"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RaftnsNoLeader",cluster="a"}', value: 1}
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RaftnsNoLeader",cluster="a"}', value: 1}
          - {labels: '{alertname="RaftnsNodeStale",cluster="a",instance="n1"}', value: 1}

  - name: the leader cannot be scraped, and neither can a target that is no node
    interval: 1m
    input_series:
      - {series: 'up{cluster="a",instance="n1"}', values: '1 1 0+0x28'}
      - {series: 'raftns_live{cluster="a",instance="n1"}', values: '1 1 stale'}
      - {series: 'raftns_leader{cluster="a",instance="n1"}', values: '1 1 stale'}
      - {series: 'raftns_live{cluster="a",instance="n2"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="a",instance="n2"}', values: '0+0x30'}
      - {series: 'raftns_leader_age_seconds{cluster="a",instance="n2"}', values: '0.4+0x30'}
      - {series: 'up{cluster="a",instance="n9"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeDown",cluster="a",instance="n1"}', value: 1}

  - name: two nodes lead
    interval: 1m
    input_series:
      - {series: 'raftns_leader{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="a",instance="n2"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="b",instance="n1"}', values: '1+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RaftnsSeveralLeaders",cluster="a"}', value: 1}

  - name: the states differ
    interval: 1m
    input_series:
      - {series: 'raftns_alarms{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_alarms{cluster="b",instance="n1"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="RaftnsAlarm",cluster="a",instance="n1"}', value: 1}

  - name: one of three voters is down, and a replica does not make up for it
    interval: 1m
    input_series:
      - {series: 'raftns_voters{cluster="a",instance="n1"}', values: '3+0x30'}
      - {series: 'raftns_voters{cluster="b",instance="n1"}', values: '3+0x30'}
      - {series: 'raftns_follower_reachable{cluster="a",instance="n1",follower="2",role="voter"}', values: '1+0x30'}
      - {series: 'raftns_follower_reachable{cluster="a",instance="n1",follower="3",role="voter"}', values: '0+0x30'}
      - {series: 'raftns_follower_reachable{cluster="a",instance="n1",follower="4",role="replica"}', values: '1+0x30'}
      - {series: 'raftns_follower_reachable{cluster="b",instance="n1",follower="2",role="voter"}', values: '1+0x30'}
      - {series: 'raftns_follower_reachable{cluster="b",instance="n1",follower="3",role="voter"}', values: '1+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RaftnsFollowerUnreachable",cluster="a"}', value: 1}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="RaftnsFollowerUnreachable",cluster="a"}', value: 1}
          - {labels: '{alertname="RaftnsNoFailureTolerated",cluster="a"}', value: 1}

  - name: one of five voters is down, and two voters are all that a cluster has
    interval: 1m
    input_series:
      - {series: 'raftns_voters{cluster="a",instance="n1"}', values: '5+0x30'}
      - {series: 'raftns_voters{cluster="b",instance="n1"}', values: '2+0x30'}
      - {series: 'raftns_follower_reachable{cluster="a",instance="n1",follower="2",role="voter"}', values: '1+0x30'}
      - {series: 'raftns_follower_reachable{cluster="a",instance="n1",follower="3",role="voter"}', values: '1+0x30'}
      - {series: 'raftns_follower_reachable{cluster="a",instance="n1",follower="4",role="voter"}', values: '1+0x30'}
      - {series: 'raftns_follower_reachable{cluster="a",instance="n1",follower="5",role="voter"}', values: '0+0x30'}
      - {series: 'raftns_follower_reachable{cluster="b",instance="n1",follower="2",role="voter"}', values: '1+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RaftnsFollowerUnreachable",cluster="a"}', value: 1}

  - name: a follower lags
    interval: 1m
    input_series:
      - {series: 'raftns_follower_reachable{cluster="a",instance="n1",follower="2",role="voter"}', values: '1+0x30'}
      - {series: 'raftns_follower_lag_entries{cluster="a",instance="n1",follower="2",role="voter"}', values: '5000+0x30'}
      - {series: 'raftns_follower_reachable{cluster="b",instance="n1",follower="2",role="voter"}', values: '1+0x30'}
      - {series: 'raftns_follower_lag_entries{cluster="b",instance="n1",follower="2",role="voter"}', values: '3+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RaftnsFollowerLagging",cluster="a"}', value: 1}

  - name: the term keeps rising
    interval: 1m
    input_series:
      - {series: 'raftns_term{cluster="a",instance="n1"}', values: '1+1x30'}
      - {series: 'raftns_term{cluster="b",instance="n1"}', values: '1 2 3 4+0x27'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="RaftnsFrequentElections",cluster="a"}', value: 1}

  - name: half of the commits are slow
    interval: 1m
    input_series:
      - {series: 'raftns_commit_duration_seconds_bucket{cluster="a",instance="n1",le="0.01"}', values: '0+50x30'}
      - {series: 'raftns_commit_duration_seconds_bucket{cluster="b",instance="n1",le="0.01"}', values: '0+100x30'}
      - {series: 'raftns_commit_duration_seconds_bucket{cluster="a",instance="n1",le="2.5"}', values: '0+100x30'}
      - {series: 'raftns_commit_duration_seconds_bucket{cluster="b",instance="n1",le="2.5"}', values: '0+100x30'}
      - {series: 'raftns_commit_duration_seconds_bucket{cluster="a",instance="n1",le="+Inf"}', values: '0+100x30'}
      - {series: 'raftns_commit_duration_seconds_bucket{cluster="b",instance="n1",le="+Inf"}', values: '0+100x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples: []
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="RaftnsSlowCommits",cluster="a"}', value: 1}

  - name: an upgrade is not finished
    interval: 5m
    input_series:
      - {series: 'raftns_build_info{cluster="a",instance="n1",version="1"}', values: '1+0x60'}
      - {series: 'raftns_build_info{cluster="a",instance="n2",version="2"}', values: '1+0x60'}
      - {series: 'raftns_build_info{cluster="b",instance="n1",version="3"}', values: '1+0x60'}
      - {series: 'raftns_build_info{cluster="c",instance="n1",version="4",build="aa"}', values: '1+0x60'}
      - {series: 'raftns_build_info{cluster="c",instance="n2",version="4",build="bb"}', values: '1+0x60'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3h
        exp_samples: []
      - expr: *firing
        eval_time: 250m
        exp_samples:
          - {labels: '{alertname="RaftnsVersionsDiffer",cluster="a"}', value: 1}
          - {labels: '{alertname="RaftnsVersionsDiffer",cluster="c"}', value: 1}

  - name: a node restarts again and again, and so does a process that is no node
    interval: 1m
    input_series:
      - {series: 'raftns_live{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_live{cluster="b",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="b",instance="n1"}', values: '1+0x30'}
      - {series: 'process_start_time_seconds{cluster="a",instance="n1"}', values: '0+60x30'}
      - {series: 'process_start_time_seconds{cluster="b",instance="n1"}', values: '0+0x30'}
      - {series: 'process_start_time_seconds{cluster="b",instance="n9"}', values: '0+60x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeRestarted",cluster="a",instance="n1"}', value: 1}
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeRestarted",cluster="a",instance="n1"}', value: 1}
          - {labels: '{alertname="RaftnsNodeKeepsRestarting",cluster="a",instance="n1"}', value: 1}

  - name: a pod is replaced again and again, each time at another address
    interval: 1m
    input_series:
      - {series: 'raftns_leader{cluster="a",pod="p0",instance="ip0"}', values: '1+0x30'}
      - {series: 'raftns_live{cluster="a",pod="p1",instance="ip1"}', values: '1 stale'}
      - {series: 'process_start_time_seconds{cluster="a",pod="p1",instance="ip1"}', values: '0 stale'}
      - {series: 'raftns_live{cluster="a",pod="p1",instance="ip2"}', values: '_ 1 stale'}
      - {series: 'process_start_time_seconds{cluster="a",pod="p1",instance="ip2"}', values: '_ 1 stale'}
      - {series: 'raftns_live{cluster="a",pod="p1",instance="ip3"}', values: '_ _ 1 stale'}
      - {series: 'process_start_time_seconds{cluster="a",pod="p1",instance="ip3"}', values: '_ _ 2 stale'}
      - {series: 'raftns_live{cluster="a",pod="p1",instance="ip4"}', values: '_ _ _ 1+0x9'}
      - {series: 'process_start_time_seconds{cluster="a",pod="p1",instance="ip4"}', values: '_ _ _ 3+0x9'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeRestarted",cluster="a",instance="p1"}', value: 1}
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeRestarted",cluster="a",instance="p1"}', value: 1}
          - {labels: '{alertname="RaftnsNodeKeepsRestarting",cluster="a",instance="p1"}', value: 1}

  - name: one pod stays pending and one has never run, while another cluster has shrunk
    interval: 1m
    input_series:
      - {series: 'raftns_live{cluster="a",pod="p0",instance="ip0"}', values: '1+0x9'}
      - {series: 'raftns_leader{cluster="a",pod="p0",instance="ip0"}', values: '1+0x9'}
      - {series: 'raftns_members{cluster="a",pod="p0",instance="ip0"}', values: '3+0x9'}
      - {series: 'raftns_live{cluster="a",pod="p1",instance="ip1"}', values: '1 stale'}
      - {series: 'raftns_live{cluster="b",pod="p0",instance="ip0"}', values: '1+0x9'}
      - {series: 'raftns_leader{cluster="b",pod="p0",instance="ip0"}', values: '1+0x9'}
      - {series: 'raftns_members{cluster="b",pod="p0",instance="ip0"}', values: '1+0x9'}
      - {series: 'raftns_live{cluster="b",pod="p1",instance="ip1"}', values: '1 stale'}
      - {series: 'up{cluster="a",pod="p2",instance="ip2",container="raftns"}', values: '0+0x9'}
      - {series: 'up{cluster="a",pod="broker",instance="ip3",container="broker"}', values: '0+0x9'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeDown",cluster="a",instance="p1"}', value: 1}
          - {labels: '{alertname="RaftnsNodeDown",cluster="a",instance="p2"}', value: 1}

  - name: a pod is unreachable
    interval: 1m
    input_series:
      - {series: 'raftns_unreachable{cluster="a",pod="p0",instance="ip0"}', values: '1+0x9'}
      - {series: 'raftns_unreachable{cluster="b",pod="p0",instance="ip0"}', values: '0+0x9'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeUnreachable",cluster="a",instance="ip0"}', value: 1}

  - name: a thread is stuck
    interval: 1m
    input_series:
      - {series: 'raftns_live{cluster="a",instance="n1"}', values: '0+0x30'}
      - {series: 'raftns_live{cluster="b",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="b",instance="n1"}', values: '1+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeStuck",cluster="a",instance="n1"}', value: 1}

  - name: a node stays unready, while another starts
    interval: 1m
    input_series:
      - {series: 'raftns_ready{cluster="a",instance="n1"}', values: '0+0x30'}
      - {series: 'raftns_ready{cluster="b",instance="n1"}', values: '0 0 1+0x28'}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeNotReady",cluster="a",instance="n1"}', value: 1}

  - name: a node has never heard a leader
    interval: 1m
    input_series:
      - {series: 'raftns_leader_age_seconds{cluster="a",instance="n1"}', values: '-1+0x30'}
      - {series: 'raftns_leader_age_seconds{cluster="b",instance="n1"}', values: '-1 0.5+0x29'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RaftnsNodeStale",cluster="a",instance="n1"}', value: 1}

  - name: a node applies nothing, beside an idle cluster with a shorter log
    interval: 1m
    input_series:
      - {series: 'raftns_applied_index{cluster="a",instance="n1"}', values: '500+0x30'}
      - {series: 'raftns_applied_index{cluster="a",instance="n2"}', values: '500+10x30'}
      - {series: 'raftns_applied_index{cluster="a",instance="n3"}', values: '499+10x30'}
      - {series: 'raftns_applied_index{cluster="b",instance="n1"}', values: '7+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples: []
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="RaftnsApplyStalled",cluster="a",instance="n1"}', value: 1}

  - name: requests are rejected for long, or in one burst
    interval: 1m
    input_series:
      - {series: 'raftns_sheds_total{cluster="a",instance="n1",lane="registration"}', values: '0+10x30'}
      - {series: 'raftns_sheds_total{cluster="b",instance="n1",lane="registration"}', values: '0 500+0x29'}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="RaftnsOverloaded",cluster="a",instance="n1"}', value: 1}

  - name: an idle node's disk is slow, and another node drops log lines
    interval: 1m
    input_series:
      - {series: 'raftns_disk_sync_seconds{cluster="a",instance="n1"}', values: '0.001+0x5 0.3+0x20'}
      - {series: 'raftns_log_lines_dropped_total{cluster="a",instance="n2"}', values: '0+0x5 10+10x20'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="RaftnsSlowDisk",cluster="a",instance="n1"}', value: 1}
          - {labels: '{alertname="RaftnsLogLinesDropped",cluster="a",instance="n2"}', value: 1}

  - name: half of the log writes are slow
    interval: 1m
    input_series:
      - {series: 'raftns_log_fsync_duration_seconds_bucket{cluster="a",instance="n1",le="0.01"}', values: '0+50x30'}
      - {series: 'raftns_log_fsync_duration_seconds_bucket{cluster="b",instance="n1",le="0.01"}', values: '0+100x30'}
      - {series: 'raftns_log_fsync_duration_seconds_bucket{cluster="a",instance="n1",le="0.5"}', values: '0+100x30'}
      - {series: 'raftns_log_fsync_duration_seconds_bucket{cluster="b",instance="n1",le="0.5"}', values: '0+100x30'}
      - {series: 'raftns_log_fsync_duration_seconds_bucket{cluster="a",instance="n1",le="+Inf"}', values: '0+100x30'}
      - {series: 'raftns_log_fsync_duration_seconds_bucket{cluster="b",instance="n1",le="+Inf"}', values: '0+100x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples: []
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="RaftnsSlowFsync",cluster="a",instance="n1"}', value: 1}

  - name: a disk fills up, and the free space of another is unknown
    interval: 1m
    input_series:
      - {series: 'raftns_space_free_bytes{cluster="a",instance="n1"}', values: '300+0x9 50+0x20'}
      - {series: 'raftns_space_free_bytes{cluster="b",instance="n1"}', values: '-1+0x30'}
      - {series: 'raftns_space_least_bytes{cluster="a",instance="n1"}', values: '100+0x30'}
      - {series: 'raftns_space_least_bytes{cluster="b",instance="n1"}', values: '100+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RaftnsDiskFilling",cluster="a",instance="n1"}', value: 1}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="RaftnsDiskFilling",cluster="a",instance="n1"}', value: 1}
          - {labels: '{alertname="RaftnsDiskFull",cluster="a",instance="n1"}', value: 1}

  - name: the heap is nearly full
    interval: 1m
    input_series:
      - {series: 'raftns_live{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_live{cluster="b",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_leader{cluster="b",instance="n1"}', values: '1+0x30'}
      - {series: 'jvm_gc_live_data_size_bytes{cluster="a",instance="n1"}', values: '90+0x30'}
      - {series: 'jvm_gc_live_data_size_bytes{cluster="b",instance="n1"}', values: '30+0x30'}
      - {series: 'jvm_gc_max_data_size_bytes{cluster="a",instance="n1"}', values: '100+0x30'}
      - {series: 'jvm_gc_max_data_size_bytes{cluster="b",instance="n1"}', values: '100+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: []
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="RaftnsHeapNearlyFull",cluster="a",instance="n1"}', value: 1}

  - name: certificates expire in a day and in a year, and one node has none
    interval: 1m
    input_series:
      - {series: 'raftns_tls_certificate_expiry_timestamp_seconds{cluster="a",instance="n1"}', values: '86400+0x30'}
      - {series: 'raftns_tls_certificate_expiry_timestamp_seconds{cluster="b",instance="n1"}', values: '3e7+0x30'}
      - {series: 'raftns_tls_certificate_expiry_timestamp_seconds{cluster="b",instance="n2"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RaftnsCertificateExpiring",cluster="a",instance="n1"}', value: 1}

  - name: Raft certificates expire in a day and in a year, and one node has none
    interval: 1m
    input_series:
      - {series: 'raftns_raft_certificate_expiry_timestamp_seconds{cluster="a",instance="n1"}', values: '86400+0x30'}
      - {series: 'raftns_raft_certificate_expiry_timestamp_seconds{cluster="b",instance="n1"}', values: '3e7+0x30'}
      - {series: 'raftns_raft_certificate_expiry_timestamp_seconds{cluster="b",instance="n2"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RaftnsRaftCertificateExpiring",cluster="a",instance="n1"}', value: 1}

  - name: a policy file stays wrong, and another is corrected
    interval: 1m
    input_series:
      - {series: 'raftns_access_policy_refused{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_access_policy_refused{cluster="b",instance="n1"}', values: '1 1 0+0x28'}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RaftnsAccessPolicyRefused",cluster="a",instance="n1"}', value: 1}

  - name: an upgrade is not finalized
    interval: 1m
    input_series:
      - {series: 'raftns_raft_port_open{cluster="a",instance="n1"}', values: '1+0x70'}
      - {series: 'raftns_raft_port_open{cluster="b",instance="n1"}', values: '1+0x50 0+0x19'}
    promql_expr_test:
      - expr: *firing
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="RaftnsRaftPortOpen",cluster="a",instance="n1"}', value: 1}

  - name: a renewal fails, and another succeeds once both files are written
    interval: 1m
    input_series:
      - {series: 'raftns_tls_reloads_total{cluster="a",instance="n1",result="refused"}', values: '0 1+0x29'}
      - {series: 'raftns_tls_reloads_total{cluster="b",instance="n1",result="refused"}', values: '0 1+0x29'}
      - {series: 'raftns_tls_reloads_total{cluster="a",instance="n1",result="renewed"}', values: '0+0x30'}
      - {series: 'raftns_tls_reloads_total{cluster="b",instance="n1",result="renewed"}', values: '0 0 1+0x28'}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="RaftnsCertificateRefused",cluster="a",instance="n1"}', value: 1}

  - name: the configuration asks for a controller
    interval: 1m
    input_series:
      - {series: 'raftns_controller_missing{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_controller_missing{cluster="b",instance="n1"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RaftnsControllerMissing",cluster="a",instance="n1"}', value: 1}

  - name: all brokers leave, beside a cluster that never had one
    interval: 1m
    input_series:
      - {series: 'raftns_brokers{cluster="a",instance="n1"}', values: '4 4 0+0x28'}
      - {series: 'raftns_brokers{cluster="b",instance="n1"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples: []
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RaftnsNoBrokers",cluster="a"}', value: 1}

  - name: a broker is fenced
    interval: 1m
    input_series:
      - {series: 'raftns_brokers_fenced{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_brokers_fenced{cluster="b",instance="n1"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="RaftnsBrokersFenced",cluster="a"}', value: 1}

  - name: brokers are killed
    interval: 1m
    input_series:
      - {series: 'raftns_brokers_lost{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_brokers_lost{cluster="b",instance="n1"}', values: '1 0+0x29'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RaftnsBrokersLost",cluster="a"}', value: 1}

  - name: a master stays away
    interval: 1m
    input_series:
      - {series: 'raftns_broker_names_without_master{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_broker_names_without_master{cluster="b",instance="n1"}', values: '1 0+0x29'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RaftnsBrokerNameWithoutMaster",cluster="a"}', value: 1}

  - name: a wipe is forgotten
    interval: 1m
    input_series:
      - {series: 'raftns_old_wipes{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_old_wipes{cluster="b",instance="n1"}', values: '1 0+0x29'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RaftnsOldWipe",cluster="a"}', value: 1}

  - name: a node follows its brokers without a leader
    interval: 1m
    input_series:
      - {series: 'raftns_routes_provisional{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_routes_provisional{cluster="b",instance="n1"}', values: '1 0+0x29'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RaftnsRoutesProvisional",cluster="a"}', value: 1}

  - name: a failover group stays without a master
    interval: 1m
    input_series:
      - {series: 'raftns_failover_groups_without_master{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_failover_groups_without_master{cluster="a",instance="n2"}', values: '0+0x30'}
      - {series: 'raftns_failover_groups_without_master{cluster="b",instance="n1"}', values: '0 0 1 0+0x27'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="RaftnsFailoverGroupWithoutMaster",cluster="a"}', value: 1}

  - name: a failover group stays held
    interval: 1m
    input_series:
      - {series: 'raftns_failover_groups_held{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_failover_groups_held{cluster="b",instance="n1"}', values: '1 0+0x29'}
    promql_expr_test:
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="RaftnsFailoverGroupHeld",cluster="a"}', value: 1}

  - name: most applications avoid a broker, and one avoids another
    interval: 1m
    input_series:
      - {series: 'raftns_broker_applications{cluster="a",instance="n1",broker="broker-b"}', values: '10+0x30'}
      - {series: 'raftns_broker_applications{cluster="a",instance="n2",broker="broker-b"}', values: '4+0x30'}
      - {series: 'raftns_broker_avoiding_applications{cluster="a",instance="n1",broker="broker-b"}', values: '9+0x30'}
      - {series: 'raftns_broker_avoiding_applications{cluster="a",instance="n2",broker="broker-b"}', values: '3+0x30'}
      - {series: 'raftns_broker_applications{cluster="a",instance="n1",broker="broker-c"}', values: '14+0x30'}
      - {series: 'raftns_broker_avoiding_applications{cluster="a",instance="n1",broker="broker-c"}', values: '1+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RaftnsBrokerAvoided",cluster="a"}', value: 1}
    alert_rule_test:
      - alertname: RaftnsBrokerAvoided
        eval_time: 3m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: a, broker: broker-b}
            exp_annotations:
              summary: broker-b is avoided by 12 of 14 applications.
              description: It lets their sends wait, or refuses them. Check its disk, load and log. `ns clients` names the hosts.

  - name: no slave is in sync
    interval: 1m
    input_series:
      - {series: 'raftns_failover_groups_without_successor{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_failover_groups_without_successor{cluster="b",instance="n1"}', values: '1 0+0x29'}
    promql_expr_test:
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="RaftnsNoSlaveInSync",cluster="a"}', value: 1}

  - name: a master is elected
    interval: 1m
    input_series:
      - {series: 'raftns_failover_elections_total{cluster="a",instance="n1"}', values: '0 1+0x29'}
      - {series: 'raftns_failover_elections_total{cluster="b",instance="n1"}', values: '3+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="RaftnsMasterElected",cluster="a"}', value: 1}

  - name: most brokers are silent
    interval: 1m
    input_series:
      - {series: 'raftns_self_preservation{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_self_preservation{cluster="b",instance="n1"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="RaftnsSelfPreservation",cluster="a"}', value: 1}

  - name: registrations fail for long, or during one election
    interval: 1m
    input_series:
      - {series: 'raftns_registrations_total{cluster="a",instance="n1",result="failed"}', values: '0+2x30'}
      - {series: 'raftns_registrations_total{cluster="b",instance="n1",result="failed"}', values: '0 9+0x29'}
      - {series: 'raftns_registrations_total{cluster="b",instance="n1",result="changed"}', values: '0+5x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="RaftnsRegistrationsFailing",cluster="a"}', value: 1}

  - name: two brokers claim one name
    interval: 1m
    input_series:
      - {series: 'raftns_broker_conflicts_total{cluster="a",instance="n1",result="refused"}', values: '0 1+0x29'}
      - {series: 'raftns_broker_conflicts_total{cluster="b",instance="n1",result="refused"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="RaftnsBrokerNameConflict",cluster="a"}', value: 1}
      - expr: *firing
        eval_time: 20m
        exp_samples: []

  - name: a wipe is not taken back
    interval: 5m
    input_series:
      - {series: 'raftns_write_masks{cluster="a",instance="n1"}', values: '1+0x30'}
      - {series: 'raftns_write_masks{cluster="b",instance="n1"}', values: '1+0x6 0+0x23'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
      - expr: *firing
        eval_time: 125m
        exp_samples:
          - {labels: '{alertname="RaftnsWritePermissionWiped",cluster="a"}', value: 1}

  - name: backups stop and resume, while in cluster b only a node that lags knows no recent one
    interval: 1m
    input_series:
      - {series: 'raftns_backup_max_age_seconds{cluster="a",instance="n1"}', values: '93600+0x150'}
      - {series: 'raftns_backup_age_seconds{cluster="a",instance="n1"}', values: '93000+60x99 0+60x50'}
      - {series: 'raftns_backup_max_age_seconds{cluster="b",instance="n1"}', values: '93600+0x150'}
      - {series: 'raftns_backup_age_seconds{cluster="b",instance="n1"}', values: '0+60x150'}
      - {series: 'raftns_backup_age_seconds{cluster="b",instance="n2"}', values: '100000+60x150'}
      - {series: 'raftns_backup_age_seconds{cluster="b",instance="n3"}', values: '-1+0x150'}
    promql_expr_test:
      - expr: *firing
        eval_time: 65m
        exp_samples: []
      - expr: *firing
        eval_time: 75m
        exp_samples:
          - {labels: '{alertname="RaftnsBackupOverdue",cluster="a"}', value: 1}
      - expr: *firing
        eval_time: 105m
        exp_samples: []

  - name: backups have never worked and only one node expects them, while b takes none and c took one long ago
    interval: 1m
    input_series:
      - {series: 'raftns_backup_max_age_seconds{cluster="a",instance="n1"}', values: '93600+0x90'}
      - {series: 'raftns_backup_max_age_seconds{cluster="a",instance="n2"}', values: '0+0x90'}
      - {series: 'raftns_backup_age_seconds{cluster="a",instance="n1"}', values: '-1+0x90'}
      - {series: 'raftns_backup_age_seconds{cluster="a",instance="n2"}', values: '-1+0x90'}
      - {series: 'raftns_backup_max_age_seconds{cluster="b",instance="n1"}', values: '0+0x90'}
      - {series: 'raftns_backup_age_seconds{cluster="b",instance="n1"}', values: '-1+0x90'}
      - {series: 'raftns_backup_max_age_seconds{cluster="c",instance="n1"}', values: '0+0x90'}
      - {series: 'raftns_backup_age_seconds{cluster="c",instance="n1"}', values: '9000000+60x90'}
    promql_expr_test:
      - expr: *firing
        eval_time: 55m
        exp_samples: []
      - expr: *firing
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="RaftnsBackupOverdue",cluster="a"}', value: 1}

  - name: the table fills up
    interval: 1m
    input_series:
      - {series: 'raftns_table_bytes{cluster="a",instance="n1"}', values: '90+0x30'}
      - {series: 'raftns_table_bytes{cluster="b",instance="n1"}', values: '90+0x30'}
      - {series: 'raftns_table_limit_bytes{cluster="a",instance="n1"}', values: '100+0x30'}
      - {series: 'raftns_table_limit_bytes{cluster="b",instance="n1"}', values: '1000+0x30'}
      - {series: 'raftns_table_refusals_total{cluster="a",instance="n1"}', values: '0+0x15 1+1x14'}
      - {series: 'raftns_table_refusals_total{cluster="b",instance="n1"}', values: '0+0x30'}
    promql_expr_test:
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="RaftnsTableNearlyFull",cluster="a"}', value: 1}
      - expr: *firing
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="RaftnsTableNearlyFull",cluster="a"}', value: 1}
          - {labels: '{alertname="RaftnsTableFull",cluster="a"}', value: 1}

  - name: the labels job and namespace tell clusters apart too, and the text names the cluster and the node
    interval: 1m
    input_series:
      - {series: 'raftns_follower_reachable{job="east",namespace="a",follower="2"}', values: '0+0x30'}
      - {series: 'raftns_leader{job="east",namespace="a"}', values: '1+0x30'}
      - {series: 'raftns_leader{job="east",namespace="b"}', values: '1+0x30'}
      - {series: 'raftns_leader{job="west",namespace="a"}', values: '1+0x30'}
    alert_rule_test:
      - alertname: RaftnsSeveralLeaders
        eval_time: 6m
        exp_alerts: []
      - alertname: RaftnsFollowerUnreachable
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: east, namespace: a, follower: '2', severity: warning}
            exp_annotations:
              summary: The leader of east cannot reach node 2.
              description: >-
                Start the node, or check its Raft port. Its /readyz says what it waits for. If it is lost for ever,
                remove it with `ns member remove`.

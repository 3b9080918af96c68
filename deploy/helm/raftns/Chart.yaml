apiVersion: v2
name: raftns
description: A Raft-replicated NameServer cluster for Apache RocketMQ
type: application
version: 0.8.0
appVersion: 0.8.0
kubeVersion: ">=1.25.0-0"
keywords:
  - rocketmq
  - nameserver
  - raft

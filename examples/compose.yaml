# Runs three raftns nodes with unmodified RocketMQ and the example application. README.md has the commands.
# It is for trying raftns: it has no access policy, and "docker compose down" discards the data.
name: raftns-example

x-name-servers: &name-servers ns-1:9876;ns-2:9876;ns-3:9876

x-node: &node
  build: ..
  stop_grace_period: 30s
  volumes: ["cluster-key:/etc/raftns:ro"]
  depends_on:
    cluster-key: {condition: service_completed_successfully}

x-node-settings: &node-settings
  # Give every real cluster its own id, from uuidgen.
  RAFTNS_RAFT_CLUSTER_ID: 5d0c7a52-83be-4f1d-9a46-c1e07b92f3d8
  RAFTNS_RAFT_PEERS: 1=ns-1:9876:19876,2=ns-2:9876:19876,3=ns-3:9876:19876
  RAFTNS_RAFT_OUTER_PORT: "9886"
  RAFTNS_HEAP: 256m

x-broker: &broker
  image: &rocketmq apache/rocketmq:5.5.0
  command: sh mqbroker -c /etc/broker.conf
  environment:
    NAMESRV_ADDR: *name-servers
    JAVA_OPT_EXT: -Xms1g -Xmx1g -Xmn256m
  depends_on: &nodes-are-ready
    ns-1: {condition: service_healthy}
    ns-2: {condition: service_healthy}
    ns-3: {condition: service_healthy}
  healthcheck:
    test: [CMD, bash, -c, ": < /dev/tcp/127.0.0.1/10911"]
    interval: 5s
    start_period: 2m

services:
  # Writes the key with which the nodes recognize each other.
  cluster-key:
    build: ..
    entrypoint: [sh, -c, "[ -e cluster.pem ] || ns keygen cluster.pem"]
    healthcheck: {disable: true}
    volumes: ["cluster-key:/var/lib/raftns"]

  ns-1:
    <<: *node
    environment: {<<: *node-settings, RAFTNS_RAFT_NODE_ID: "1"}
    ports: ["127.0.0.1:29876:29876", "127.0.0.1:9886:9886"]

  ns-2:
    <<: *node
    environment: {<<: *node-settings, RAFTNS_RAFT_NODE_ID: "2"}
    ports: ["127.0.0.1:29877:29876", "127.0.0.1:9887:9886"]

  ns-3:
    <<: *node
    environment: {<<: *node-settings, RAFTNS_RAFT_NODE_ID: "3"}
    ports: ["127.0.0.1:29878:29876", "127.0.0.1:9888:9886"]

  broker-a:
    <<: *broker
    configs: [{source: broker-a, target: /etc/broker.conf}]
    ports: ["127.0.0.1:30911:10911", "127.0.0.1:30909:10909"]

  broker-b:
    <<: *broker
    configs: [{source: broker-b, target: /etc/broker.conf}]
    ports: ["127.0.0.1:31911:10911", "127.0.0.1:31909:10909"]

  # Clients on the host get the brokers' published ports.
  outer-addresses:
    build: ..
    entrypoint: [ns, address, import, --force, --timeout, 30s, /etc/addresses.txt]
    healthcheck: {disable: true}
    environment:
      NAMESRV_ADDR: *name-servers
    configs: [{source: addresses, target: /etc/addresses.txt}]
    depends_on: *nodes-are-ready

  create-topic:
    image: *rocketmq
    # mqadmin can time out while the brokers start, and exits with 0 even then. The proxy needs the message type.
    command:
      - sh
      - -ec
      - |
        for broker in broker-a broker-b; do
          attempt=1
          until sh mqadmin updateTopic -b $$broker:10911 -t orders -a +message.type=NORMAL | grep success; do
            [ $$((attempt += 1)) -le 20 ]
            echo "Trying again"
            sleep 2
          done
        done
    environment:
      NAMESRV_ADDR: *name-servers
    depends_on:
      broker-a: {condition: service_healthy}
      broker-b: {condition: service_healthy}
      outer-addresses: {condition: service_completed_successfully}

  proxy:
    image: *rocketmq
    # The proxy exits if its first lookup finds no broker or takes 3 s. So it tries again, and the other programs wait
    # for it instead of taking its CPU time.
    command: [sh, -c, "until sh mqproxy; do echo Trying again; sleep 2; done"]
    init: true
    healthcheck:
      test: [CMD, bash, -c, ": < /dev/tcp/127.0.0.1/8081"]
      interval: 5s
      start_period: 10m
    environment:
      NAMESRV_ADDR: *name-servers
      JAVA_OPT_EXT: -Xms512m -Xmx512m -Xmn128m -javaagent:/opt/raftns-agent.jar
    volumes:
      - type: bind
        source: ../agent/target/raftns-agent-0.8.0.jar
        target: /opt/raftns-agent.jar
        read_only: true
    ports: ["127.0.0.1:8081:8081"]
    depends_on:
      create-topic: {condition: service_completed_successfully}

  dashboard:
    image: apacherocketmq/rocketmq-dashboard:2.1.0
    environment:
      NAMESRV_ADDR: *name-servers
    ports: ["127.0.0.1:8082:8082"]
    depends_on: &proxy-has-started
      proxy: {condition: service_healthy}

  orders:
    image: eclipse-temurin:25-jre-noble
    command: java -Xmx256m -jar /opt/orders.jar
    environment:
      NAMESRV_ADDR: *name-servers
    volumes:
      - type: bind
        source: spring-boot/target/orders.jar
        target: /opt/orders.jar
        read_only: true
    depends_on: *proxy-has-started

volumes:
  cluster-key:

configs:
  broker-a:
    content: |
      brokerName=broker-a
      brokerIP1=broker-a
  broker-b:
    content: |
      brokerName=broker-b
      brokerIP1=broker-b
  addresses:
    content: |
      broker-a broker-a:10911 127.0.0.1:30911
      broker-b broker-b:10911 127.0.0.1:31911

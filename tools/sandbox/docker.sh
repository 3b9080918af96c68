# Starts containerd and Docker in the sandbox, and builds stand-ins for the public images, since it reaches no registry.
# shellcheck shell=bash

start_docker() {
  serve containerd --config /run/config/containerd.toml
  await containerd ctr version
  serve dockerd --containerd /run/containerd/containerd.sock --group root --storage-driver overlay2 \
    --exec-opt native.cgroupdriver=cgroupfs --oom-score-adjust 0
  await Docker docker version
  # Containers in an internal network stand for clients outside Kubernetes: they reach its node ports, but no pod.
  iptables --insert DOCKER-USER --match conntrack --ctstate DNAT --jump ACCEPT
  mkdir -p ~/.docker/cli-plugins
  ln -s "$DOWNLOADS/conda/bin/docker-compose" ~/.docker/cli-plugins
}

# stand_in IMAGE DIRECTORY INSTRUCTION...: builds Debian with the content of the directory in /opt.
stand_in() {
  printf '%s\n' 'FROM debian' 'COPY . /opt' "${@:3}" | docker build --quiet --tag "$1" --file - "$2" > /dev/null
}

build_stand_ins() {
  local java='ENV JAVA_HOME=/opt/java PATH=/opt/java/bin:/usr/sbin:/usr/bin'
  tar -C base_image -c . |
    docker import --change 'CMD ["/usr/bin/tini-static", "/usr/bin/sleep", "infinity"]' - debian > /dev/null
  stand_in eclipse-temurin:25-jre-noble java_image "$java" 'CMD []'
  stand_in "apache/rocketmq:$ROCKETMQ" rocketmq_image "$java ROCKETMQ_HOME=/opt/rocketmq" \
    'RUN useradd --create-home --uid 3000 rocketmq' 'USER rocketmq' 'WORKDIR /opt/rocketmq/bin'
  stand_in "prom/prometheus:v$PROMETHEUS" prometheus_image 'ENTRYPOINT ["/opt/prometheus"]'
  docker tag debian apacherocketmq/rocketmq-dashboard:2.1.0 # it only sleeps, as does the pause container of a pod
  bash /run/sandbox/state/bin/load-image debian "apache/rocketmq:$ROCKETMQ" "prom/prometheus:v$PROMETHEUS"
}

# An image of one node. docs/operations/kubernetes.md says how to run it.
#   mvn -DskipTests package && docker build -t raftns:0.8.0 .

# Any image with glibc, libstdc++, bash, coreutils, util-linux and a JRE 25 or newer will do.
ARG BASE=eclipse-temurin:25-jre-noble
FROM ${BASE}

ARG VERSION=0.8.0
LABEL org.opencontainers.image.title=raftns \
      org.opencontainers.image.version=${VERSION}

# ADD unpacks the archive. The recorded classes shorten every start, but the image works without them.
# A container with another user id has group 0.
ADD dist/target/raftns-${VERSION}.tar.gz /opt/
RUN ln -s raftns-${VERSION} /opt/raftns \
 && (/opt/raftns/bin/record-classes || true) \
 && install -d -o 10001 -g 0 -m 770 /var/lib/raftns

# The data lies below the root of the volume, so that it can be moved away. NAMESRV_ADDR points ns at this node.
# No variable here sets a key: it would win over a file.
ENV PATH=/opt/raftns/bin:${PATH} \
    HOME=/var/lib/raftns \
    RAFTNS_DEFAULT_DATA_DIR=/var/lib/raftns/data \
    NAMESRV_ADDR=127.0.0.1:9876

# A number, because Kubernetes cannot tell from a name that the user is not root.
USER 10001:10001
WORKDIR /var/lib/raftns
VOLUME /var/lib/raftns

# Remoting, Raft and HTTP.
EXPOSE 9876 19876 29876
HEALTHCHECK --interval=5s --timeout=5s --start-period=2m CMD ["healthcheck"]
ENTRYPOINT ["mqnamesrv"]

package io.github.raftns.e2e.containers;

import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.StockApplication;

/** Owns a Docker network whose containers reach the node ports of Kubernetes, but no pod. */
final class OutsideNetwork {
    private static final String NAME = "raftns-outside";
    private static final String RUN = "docker run --rm -i --network " + NAME + " ";

    private final Shell shell;
    private final String nodeAddress;

    OutsideNetwork(Shell shell) throws InterruptedException {
        this.shell = shell;
        shell.run("docker network create --internal $1", NAME);
        shell.atClose("""
        docker ps --quiet --filter network=%1$s | xargs -rn 1 docker network disconnect --force %1$s
        docker network rm %1$s
        """.formatted(NAME));
        // The node of kind is a container. That of the sandbox is the engine's host.
        nodeAddress = shell.run("""
        node=$(kubectl get nodes -o 'jsonpath={.items[0].metadata.name}')
        if docker container inspect "$node" &> /dev/null; then
          docker network connect $1 "$node"
          docker container inspect --format "{{(index .NetworkSettings.Networks \\"$1\\").IPAddress}}" "$node"
        else
          docker network inspect --format '{{(index .IPAM.Config 0).Gateway}}' $1
        fi
        """, NAME);
    }

    /** Returns the address that a Kubernetes node has in this network. */
    String nodeAddress() {
        return nodeAddress;
    }

    StockApplication start(ApplicationSpec spec) throws InterruptedException {
        StockApplication application = Images.startApplication(shell, spec, RUN + Images.application(shell, spec));
        application.awaitReady();
        return application;
    }

    /** Returns whether a container can connect to this {@code host:port}. */
    boolean reaches(String address) throws InterruptedException {
        String probe = "timeout 5 bash -c ': < /dev/tcp/%s' 2> /dev/null && echo open || echo closed"
                .formatted(address.replace(':', '/'));
        return shell.run(RUN + "eclipse-temurin:25-jre-noble bash -c \"$1\"", probe)
                .endsWith("open");
    }
}

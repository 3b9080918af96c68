package io.github.raftns.e2e.containers;

import static io.github.raftns.e2e.containers.Shell.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Page;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs one container of the image under Docker. */
@NeedsContainers
final class ImageE2E {
    @AutoClose
    private Shell shell;

    private String image;

    @BeforeEach
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void build() throws Exception {
        shell = new Shell("image");
        assertThat(shell.run("docker ps -aq --filter 'name=^raftns$'; docker volume ls -q --filter 'name=^raftns$'"))
                .as("The test needs the container and the volume named raftns for itself")
                .isEmpty();
        shell.atClose(
                "docker logs raftns || true; docker rm --force --volumes raftns; docker volume rm --force raftns");
        image = Images.node(shell);
    }

    @Test
    void theRecipeServesLogsItsStopAndLeavesItsDataToTheNextContainer() throws Exception {
        String recipe = Page.KUBERNETES.block("Run one container", 1);
        assertThat(shell.run(recipe)).contains("LEADER");
        shell.run("docker exec raftns ns --timeout 30s kv put test key kept");

        assertThat(shell.run("docker stop raftns; docker logs --tail 1 raftns")).contains("event=stopped");
        shell.run("docker rm raftns");

        shell.run(recipe);
        assertThat(shell.run("docker exec raftns ns --timeout 30s kv get test key"))
                .contains("kept");
    }

    @Test
    void theHealthCheckFollowsTheNodesPortAndNoticesThatItHangs() throws Exception {
        shell.run("docker run -d --name raftns --health-retries 1 -e RAFTNS_LISTEN_PORT=9900 $1", image);
        awaitHealth("healthy");

        shell.run("docker kill --signal STOP raftns");
        awaitHealth("unhealthy");
    }

    @Test
    void aNodeThatWaitsForOthersIsLiveAndNotReady() throws Exception {
        shell.run("docker run -d --name raftns -e RAFTNS_RAFT_BOOTSTRAP=never $1", image);

        eventually("a live node").untilAsserted(() -> shell.run("docker exec raftns healthcheck livez"));
        eventually("the reason")
                .untilAsserted(() -> assertThat(shell.run("! docker exec raftns healthcheck"))
                        .contains("raft.bootstrap=never"));
    }

    @Test
    void itServesWithStocksCommandAnotherUserAndNothingExecutableOutsideItsVolume() throws Exception {
        shell.run("""
        docker run -d --name raftns --user 4711:0 --read-only --tmpfs /tmp:noexec --cap-drop ALL \\
          -e 'JAVA_OPT=-Xmx128m -XX:PermSize=64m -Djava.library.path=/none' \\
          -e RAFTNS_RAFT_HTTP_PORT=0 --add-host docker-host:127.0.0.2 \\
          -e RAFTNS_RAFT_PEERS=1=docker-host:9876:19876 -e RAFTNS_RAFT_BIND_ADDRESS=127.0.0.1 $1 sh mqnamesrv
        """, image);
        awaitHealth("healthy");

        assertThat(shell.run("docker exec raftns ns status --wait")).contains("LEADER");
        assertThat(shell.run("docker exec raftns grep /var/lib/raftns /proc/1/maps"))
                .contains("data/raftns-rocksdb", "data/libnetty_");
        assertThat(shell.run("docker exec raftns cat /proc/1/maps")).contains("lib/node.aot");
    }

    @Test
    void aFailedRecordingOfClassesStillGivesAnImageThatServes() throws Exception {
        String base = Images.REGISTRY + "/java:no-archive";
        String unrecorded = Images.REGISTRY + "/raftns:no-archive";
        shell.run("""
        docker build --quiet --tag $1 - << 'END'
        FROM eclipse-temurin:25-jre-noble
        ENV _JAVA_OPTIONS=-Xshare:off
        END
        """, base);

        assertThat(shell.run("docker build --no-cache --build-arg BASE=$1 --tag $2 .", base, unrecorded))
                .contains("no class archive was recorded");

        shell.run("docker run -d --name raftns $1", unrecorded);
        awaitHealth("healthy");
    }

    private void awaitHealth(String state) {
        eventually("the health")
                .until(() -> shell.run("docker inspect --format '{{.State.Health.Status}}' raftns"), state::equals);
    }
}

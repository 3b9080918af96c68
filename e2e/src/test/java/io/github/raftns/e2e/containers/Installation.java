package io.github.raftns.e2e.containers;

import static io.github.raftns.e2e.containers.Shell.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/** Installs the chart as the Kubernetes page says, under the {@code restricted} level, and checks its nodes. */
final class Installation {
    private static final Pattern ACTIVE_VOTER = Pattern.compile(" voter +active ");

    /** With these, five nodes fit on one small machine. */
    private static final String SMALL = """
        antiAffinity: preferred
        heap: 256m
        javaOptions: [-XX:TieredStopAtLevel=1]
        resources: {requests: {cpu: 100m}}
        """;

    private final Shell shell;
    private final Namespace namespace;
    private final List<String> writtenKeys = new ArrayList<>();

    Installation(Shell shell) throws InterruptedException {
        this.shell = shell;
        this.namespace = new Namespace(shell, "mq");
    }

    /** Provides the image, the namespace and the file of values. */
    void prepare() throws IOException, InterruptedException {
        Images.loadIntoCluster(shell, Images.node(shell));
        follow("Install the chart", 1);
        kubectl("label namespace mq pod-security.kubernetes.io/enforce=restricted");
        addValues(SMALL);
    }

    void install() throws IOException, InterruptedException {
        follow("Install the chart", 2);
        write();
    }

    /** Runs a block of the page. */
    String follow(String heading, int number) throws IOException, InterruptedException {
        return shell.run(Page.KUBERNETES.block(heading, number));
    }

    void addValues(String lines) throws IOException {
        Files.writeString(shell.file("raftns.yaml"), lines + "\n", StandardOpenOption.APPEND);
    }

    void changeValue(String key, String value) throws InterruptedException {
        shell.run("grep \"$1:\" raftns.yaml; sed -i \"s/$1:.*/$1: '$2'/\" raftns.yaml", key, value);
    }

    String kubectl(String arguments) throws InterruptedException {
        return namespace.kubectl(arguments);
    }

    String ns(String arguments) throws InterruptedException {
        return kubectl("exec raftns-0 -- ns --timeout 30s " + arguments);
    }

    /** Writes an item that {@link #assertHealthy} expects from now on. */
    void write() throws InterruptedException {
        String key = "key-" + UUID.randomUUID();
        ns("kv put test " + key + " value");
        writtenKeys.add(key);
    }

    /** Deletes three pods with their claims after {@code bootstrapUntil}, and waits until the new ones refuse to start empty. */
    void loseAllVolumes() throws IOException, InterruptedException {
        kubectl("delete --wait=false pvc -l app.kubernetes.io/instance=raftns");
        shell.run(Page.KUBERNETES.block("Deleted pods", 1).lines().findFirst().orElseThrow());
        for (String pod : List.of("raftns-0", "raftns-1", "raftns-2")) {
            eventually("a waiting pod")
                    .untilAsserted(() -> assertThat(kubectl("logs " + pod)).contains("raft.bootstrap=never forbids"));
        }
    }

    /** Checks that so many nodes vote, and have equal states with every written item. */
    void assertHealthy(int voters) throws InterruptedException {
        kubectl("wait --for=jsonpath={.status.readyReplicas}=" + voters + " --timeout=5m statefulset/raftns");
        eventually("equal voters").untilAsserted(() -> {
            assertThat(ACTIVE_VOTER.matcher(ns("member list")).results()).hasSize(voters);
            assertThat(ns("verify --deep")).contains("equal on " + voters + " node");
        });
        assertThat(ns("kv list test")).contains(writtenKeys);
    }
}

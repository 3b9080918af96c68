package io.github.raftns.e2e.kubernetes;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.TestJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code helm} on the chart with a list of options. It contacts no cluster but a test's own. When {@code helm} fails
 * or is missing, a method throws {@link IllegalStateException} with what was printed.
 */
record Chart(List<String> options) {
    static final Path DIRECTORY = TestJvm.projectDirectory().resolve("deploy/helm/raftns");

    static final String CLUSTER_ID = "0b7e1c9e-5f0a-4c53-9d55-1d2f6a3b4c5d";

    private static final String RELEASE = "raftns";

    /** Has only the values that a first installation requires. */
    static Chart forNewCluster() {
        return new Chart(List.of("--namespace", "mq"))
                .set("image.repository=registry.example/raftns")
                .set("clusterId=" + CLUSTER_ID)
                .bootstrapFor(Duration.ofHours(1));
    }

    Chart set(String assignment) {
        return with("--set", assignment);
    }

    /** @param left negative for a time that has passed */
    Chart bootstrapFor(Duration left) {
        return set("bootstrapUntil=" + Instant.now().plus(left).truncatedTo(ChronoUnit.SECONDS));
    }

    /** Installs the chart, or upgrades to these values. */
    void applyTo(ControlPlane kubernetes) throws InterruptedException {
        with("--kubeconfig", kubernetes.kubeconfig())
                .helm(List.of("env", kubernetes.cacheVariable()), "upgrade", "--install", RELEASE);
    }

    Chart with(String... more) {
        List<String> all = new ArrayList<>(options);
        all.addAll(List.of(more));
        return new Chart(all);
    }

    String lint() throws InterruptedException {
        return helm(List.of(), "lint", "--strict");
    }

    Manifests render() throws InterruptedException {
        return new Manifests(YamlNode.parse(helm(List.of(), "template", RELEASE)));
    }

    private String helm(List<String> wrapper, String... command) throws InterruptedException {
        List<String> words = new ArrayList<>(wrapper);
        words.addAll(List.of("env", "KUBECONFIG=" + DIRECTORY.resolve("no-such-file"), "helm"));
        words.addAll(List.of(command));
        words.add(DIRECTORY.toString());
        words.addAll(options);
        return Command.run(words);
    }
}

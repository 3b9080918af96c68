package io.github.raftns.e2e.kubernetes;

import static io.github.raftns.e2e.Lifecycle.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.store.Disk;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs the pods of the rendered StatefulSet as Kubernetes would: each new pod has a new address, an empty {@code /tmp}
 * and the volume of its ordinal. A hosts file that all pods share takes the place of DNS. It lists every pod, ready or
 * not, as the headless Service asks.
 */
final class StatefulSet {
    private static final int SIGTERM_EXIT = 143;

    private final Lab lab;
    private final LabNetwork network;
    private final Image image;
    private final Path hosts;
    private final SortedMap<Integer, Container> pods = new TreeMap<>();
    private final SortedMap<Integer, String> addresses = new TreeMap<>();
    private Manifests manifests;

    StatefulSet(Lab lab, LabNetwork network, Image image, Manifests manifests) {
        this.lab = lab;
        this.network = network;
        this.image = image;
        this.hosts = lab.directory("dns").resolve("hosts");
        this.manifests = manifests;
    }

    int replicas() {
        return Integer.parseInt(manifests.statefulSet().text("spec", "replicas"));
    }

    Container pod(int ordinal) {
        return pods.get(ordinal);
    }

    String podName(int ordinal) {
        return manifests.statefulSet().text("metadata", "name") + "-" + ordinal;
    }

    String dnsName(int ordinal) {
        YamlNode set = manifests.statefulSet();
        return String.join(
                ".",
                podName(ordinal),
                set.text("spec", "serviceName"),
                set.text("metadata", "namespace"),
                "svc.cluster.local");
    }

    /** Creates the pods that are missing, without waiting for them. */
    void createAll() throws IOException, InterruptedException {
        for (int ordinal = 0; ordinal < replicas(); ordinal++) {
            if (!pods.containsKey(ordinal)) {
                create(ordinal);
            }
        }
    }

    void create(int ordinal) throws IOException, InterruptedException {
        YamlNode security = manifests.pod().at("spec", "securityContext");
        LabNetwork.Host host = network.host();
        Map<String, Path> mounts = new LinkedHashMap<>();
        for (YamlNode mount : manifests.container().items("volumeMounts")) {
            Optional<Path> secret = manifests.secretOf(mount.text("name")).map(this::secret);
            if (secret.isPresent()) {
                Command.run(
                        "chgrp", "-R", security.text("fsGroup"), secret.get().toString());
                Command.run("chmod", "-R", "u=rwX,g=rX,o=", secret.get().toString());
                mounts.put(mount.text("mountPath"), secret.get());
                continue;
            }
            Path directory = mount.text("name").equals(claimName())
                    ? volume(ordinal)
                    : lab.directory(mount.text("name") + "-" + host.address());
            // A new volume belongs to root, and the kubelet opens it to the pod's group.
            Command.run("chgrp", security.text("fsGroup"), directory.toString());
            Command.run("chmod", "2770", directory.toString());
            mounts.put(mount.text("mountPath"), directory);
        }
        mounts.put("/etc/hosts", hosts);
        addresses.put(ordinal, host.address());
        publishNames();
        List<String> command = manifests.container().items("command").stream()
                .map(YamlNode::text)
                .toList();
        String user = security.text("runAsUser") + ":" + security.text("runAsGroup");
        pods.put(
                ordinal,
                image.run(lab, new Image.Spec(podName(ordinal), host, user, mounts, manifests.environment(), command)));
    }

    /** Stops the pod within its grace period. Its address then answers nothing. */
    void delete(int ordinal) throws IOException, InterruptedException {
        Container pod = pods.get(ordinal);
        if (pod.process().isAlive()) {
            pod.process().terminate();
            long grace = Long.parseLong(manifests.pod().text("spec", "terminationGracePeriodSeconds"));
            assertThat(pod.process().awaitExit(Duration.ofSeconds(grace)))
                    .as("%s", pod.process())
                    .isEqualTo(SIGTERM_EXIT);
        }
        pods.remove(ordinal).network().cut();
        addresses.remove(ordinal);
        publishNames();
    }

    /** Kills the pod and deletes its volume, as when a Kubernetes node with a local disk is lost. */
    void lose(int ordinal) throws IOException, InterruptedException {
        pods.get(ordinal).process().kill();
        delete(ordinal);
        Disk.deleteTree(volume(ordinal));
    }

    /** Uses these manifests for the pods that are created from now on. */
    void apply(Manifests next) {
        manifests = next;
    }

    /** Does what follows a {@code helm upgrade}: scales first, and then replaces the old pods, highest ordinal first. */
    void rollOut(Manifests next) throws IOException, InterruptedException {
        int before = replicas();
        apply(next);
        for (int ordinal = replicas(); ordinal < before; ordinal++) {
            delete(ordinal);
        }
        createAll();
        awaitReady();
        for (int ordinal = Math.min(before, replicas()) - 1; ordinal >= 0; ordinal--) {
            delete(ordinal);
            create(ordinal);
            awaitReady();
        }
    }

    Path volume(int ordinal) {
        return lab.directory(claimName() + "-" + podName(ordinal));
    }

    /** Returns the directory whose files are the keys of a Secret. */
    Path secret(String name) {
        return lab.directory("secret-" + name);
    }

    /** Waits until all three probes pass on every pod. */
    void awaitReady() {
        for (int ordinal : pods.keySet()) {
            for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
                awaitProbe(ordinal, probe, reply -> reply.statusCode() == 200);
            }
        }
    }

    /** Waits until the pod is not ready for this reason, while its other probes pass so that it is left running. */
    void awaitWaiting(int ordinal, String reason) {
        awaitProbe(
                ordinal,
                "readinessProbe",
                reply -> reply.statusCode() == 503 && reply.body().contains(reason));
        for (String probe : List.of("startupProbe", "livenessProbe")) {
            awaitProbe(ordinal, probe, reply -> reply.statusCode() == 200);
        }
    }

    private void awaitProbe(int ordinal, String name, Predicate<HttpResponse<String>> wanted) {
        Container pod = pods.get(ordinal);
        YamlNode probe = manifests.container().at(name);
        int port = manifests.containerPort(probe.text("httpGet", "port"));
        Duration timeout = Duration.ofSeconds(Long.parseLong(probe.text("timeoutSeconds")));
        await("the " + name + " of " + podName(ordinal))
                .atMost(PATIENCE)
                .failFast(() -> assertThat(pod.process().isAlive())
                        .as("%s", pod.process())
                        .isTrue())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    HttpResponse<String> reply = pod.get(port, probe.text("httpGet", "path"), timeout);
                    assertThat(wanted.test(reply))
                            .as("%s from %s", reply.body(), pod.process())
                            .isTrue();
                });
    }

    private String claimName() {
        return manifests
                .statefulSet()
                .items("spec", "volumeClaimTemplates")
                .get(0)
                .text("metadata", "name");
    }

    /** Writes in place, because the pods have mounted this very file. */
    private void publishNames() throws IOException {
        String names = addresses.entrySet().stream()
                .map(pod -> pod.getValue() + " " + dnsName(pod.getKey()) + " " + podName(pod.getKey()) + "\n")
                .collect(Collectors.joining());
        Files.writeString(hosts, "127.0.0.1 localhost\n" + names);
    }
}

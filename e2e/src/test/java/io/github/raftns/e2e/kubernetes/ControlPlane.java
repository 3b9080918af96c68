package io.github.raftns.e2e.kubernetes;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Runs etcd and Kubernetes' API server and controller manager on loopback. No pod runs: a test says which are ready. */
final class ControlPlane {
    private static final Duration START = Duration.ofMinutes(2);

    private final Lab lab;
    private final Path directory;

    ControlPlane(Lab lab) throws IOException, GeneralSecurityException, InterruptedException {
        this.lab = lab;
        directory = lab.directory("kubernetes");
        int port = lab.freePort();
        writeCredentials(port);
        String clients = "http://127.0.0.1:" + lab.freePort();
        String peers = "http://127.0.0.1:" + lab.freePort();
        start(
                "etcd",
                "--data-dir=etcd",
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers);
        start(
                "kube-apiserver",
                "--etcd-servers=" + clients,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                "--endpoint-reconciler-type=none",
                "--tls-cert-file=cert",
                "--tls-private-key-file=key",
                "--token-auth-file=tokens",
                "--service-account-issuer=test",
                "--service-account-key-file=cert",
                "--service-account-signing-key-file=key",
                "--service-cluster-ip-range=10.0.0.0/24");
        await("the API server")
                .atMost(START)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                .until(() -> kubectl("get", "--raw=/readyz").equals("ok"));
        start(
                "kube-controller-manager",
                "--kubeconfig=kubeconfig",
                "--secure-port=0",
                "--leader-elect=false",
                "--controllers=statefulset,serviceaccount");
        kubectl("create", "namespace", "mq");
        kubectl("label", "namespace", "mq", "pod-security.kubernetes.io/enforce=restricted");
    }

    private void writeCredentials(int port) throws IOException, GeneralSecurityException {
        TemporaryAuthority authority = new TemporaryAuthority(
                "test", Instant.now().minusSeconds(60), Instant.now().plus(Duration.ofDays(1)));
        Files.writeString(directory.resolve("ca"), authority.pem());
        authority.issue(List.of("127.0.0.1"), directory.resolve("cert"), directory.resolve("key"));
        UUID token = UUID.randomUUID();
        Files.writeString(directory.resolve("tokens"), token + ",test,1,system:masters\n");
        PrivateFiles.replace(Path.of(kubeconfig()), """
                apiVersion: v1
                kind: Config
                current-context: test
                contexts: [{name: test, context: {cluster: test, user: test, namespace: mq}}]
                clusters: [{name: test, cluster: {server: 'https://127.0.0.1:%d', certificate-authority: ca}}]
                users: [{name: test, user: {token: %s}}]
                """.formatted(port, token));
    }

    private void start(String program, String... flags) throws InterruptedException {
        Command.run(program, "--version"); // fails at once if it is not on the PATH
        lab.startCommand(
                program,
                Stream.concat(
                                Stream.of("setpriv", "--pdeathsig=KILL", "env", "-C", directory.toString(), program),
                                Stream.of(flags))
                        .toList());
    }

    String kubeconfig() {
        return directory.resolve("kubeconfig").toString();
    }

    /** Keeps what clients remember of this server out of the developer's home directory. */
    String cacheVariable() {
        return "KUBECACHEDIR=" + directory.resolve("cache");
    }

    String kubectl(String... words) throws InterruptedException {
        return Command.run(Stream.concat(
                        Stream.of("env", cacheVariable(), "kubectl", "--kubeconfig", kubeconfig()), Stream.of(words))
                .toList());
    }

    /** Dates the change back, so that {@code minReadySeconds} has passed. */
    void report(int ordinal, boolean ready) throws InterruptedException {
        kubectl(
                "patch",
                "pod",
                "raftns-" + ordinal,
                "--subresource=status",
                "--type=merge",
                "--patch",
                "status: {phase: Running, conditions: [{type: Ready, status: '%s', lastTransitionTime: '2020-01-01T00:00:00Z'}]}"
                        .formatted(ready ? "True" : "False"));
    }
}

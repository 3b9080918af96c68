package io.github.raftns.e2e.containers;

import io.github.raftns.e2e.Page;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the directories from which the Kubernetes page creates its Secrets. */
final class SecretFiles {
    private static final String PODS = "*.raftns-headless.mq.svc.cluster.local";

    private SecretFiles() {}

    /** Runs the page's block for the policy and the key of {@code ns}, and adds the certificates. */
    static void write(Shell shell, String policyMode)
            throws IOException, GeneralSecurityException, InterruptedException {
        shell.run(Page.KUBERNETES.block("Secure it", 1));
        shell.run("sed -i \"s/^mode=enforce/mode=$1/\" policy/access.properties", policyMode);
        issue(Files.createDirectories(shell.file("raft-tls")), List.of(PODS));
        Stream<String> services = IntStream.range(0, 5).mapToObj(pod -> "raftns-" + pod + ".mq.svc.cluster.local");
        issue(shell.file("tls"), Stream.concat(Stream.of(PODS), services).toList());
    }

    private static void issue(Path directory, List<String> names) throws IOException, GeneralSecurityException {
        Instant now = Instant.now();
        TemporaryAuthority authority = new TemporaryAuthority(
                directory.getFileName().toString(), now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(90)));
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.issue(names, directory.resolve("tls.crt"), directory.resolve("tls.key"));
    }
}

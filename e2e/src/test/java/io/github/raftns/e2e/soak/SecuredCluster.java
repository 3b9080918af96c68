package io.github.raftns.e2e.soak;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import io.github.raftns.rpc.tls.TlsOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs five nodes with failover, TLS and an enforced policy, and configures their peers.
 *
 * <p>The Raft port enforces TLS. The remoting port also accepts plain connections, because the lab's raw clients and
 * simulated agents have no TLS. The policy holds brokers, applications and native clients to it.
 */
record SecuredCluster(RaftnsCluster cluster, Path files) {
    /** The only key that works without TLS. The test observes the cluster with it. */
    static final Credentials OBSERVER = new Credentials("observer", "secret-of-the-observer");

    private static final Credentials CLIENT = new Credentials("client", "secret-of-the-clients");
    private static final Credentials APP = new Credentials("app", "secret-of-the-applications");
    private static final OtherRelease RELEASE = OtherRelease.V5_5_1;
    private static final String AUTHORITY = "ca.pem";
    private static final String POLICY = """
            mode=enforce
            anonymous=reader
            members.key=observer
            key.observer.role=operator
            key.observer.secret=%s
            key.client.role=admin
            key.client.secret=%s
            key.client.requireTls=true
            key.app.role=reader
            key.app.secret=%s
            key.app.requireTls=true
            cert.broker.example.role=broker
            """.formatted(OBSERVER.secret(), CLIENT.secret(), APP.secret());

    /** Starts the nodes with more JVM flags, and does not wait. */
    static SecuredCluster start(Lab lab, List<String> moreFlags) throws GeneralSecurityException, IOException {
        Path files = lab.directory("security");
        Instant now = Instant.now();
        TemporaryAuthority authority =
                new TemporaryAuthority("soak", now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(365)));
        PrivateFiles.replace(files.resolve(AUTHORITY), authority.pem());
        authority.issue(List.of(NodePlace.LOOPBACK.host()), files.resolve("node.pem"), files.resolve("node.key"));
        authority.issue(List.of("broker.example"), files.resolve("broker.pem"), files.resolve("broker.key"));
        PrivateFiles.replace(files.resolve("access.properties"), POLICY);

        Map<String, String> settings = new TreeMap<>(RaftnsNode.WITH_CONTROLLER);
        settings.put("raft.accessPolicy", files.resolve("access.properties").toString());
        settings.put("raft.tls.mode", "enforcing");
        settings.put("raft.tls.certPath", files.resolve("node.pem").toString());
        settings.put("raft.tls.keyPath", files.resolve("node.key").toString());
        settings.put("raft.tls.trustCertPath", files.resolve(AUTHORITY).toString());
        settings.put("raft.brokerTls", "true");
        settings.put("raft.snapshotInterval", "10s");
        settings.put("raft.electionTimeout", "3s"); // fewer heartbeats, since five nodes share one machine
        List<String> flags = new ArrayList<>(List.of(
                "-XX:MarkSweepDeadRatio=0", // or a full collection leaves some garbage, which counts as live
                "-Dtls.test.mode.enable=false",
                "-Dtls.server.certPath=" + files.resolve("node.pem"),
                "-Dtls.server.keyPath=" + files.resolve("node.key"),
                "-Dtls.server.trustCertPath=" + files.resolve(AUTHORITY),
                "-Dtls.server.need.client.auth=optional",
                "-Dtls.server.authClient=true",
                "-Dlogback.configurationFile=logback.xml"));
        flags.addAll(moreFlags);
        return new SecuredCluster(RaftnsCluster.start(lab, 5, new ReadyzLeaderLookup(), settings, flags), files);
    }

    BrokerSpec broker(String name) {
        return BrokerSpec.master(RELEASE, name, cluster.nameServers())
                .withFlag("-Dtls.enable=true")
                .withFlag("-Dtls.test.mode.enable=false")
                .withFlag("-Dtls.server.mode=permissive")
                .withFlag("-Dtls.server.certPath=" + files.resolve("broker.pem"))
                .withFlag("-Dtls.server.keyPath=" + files.resolve("broker.key"))
                .withFlag("-Dtls.client.certPath=" + files.resolve("broker.pem"))
                .withFlag("-Dtls.client.keyPath=" + files.resolve("broker.key"));
    }

    ApplicationSpec application() {
        return anonymousApplication().signingWith(APP).withFlags("-Dtls.enable=true");
    }

    /** This application has no TLS, so that it can use a {@link AcknowledgingBroker}. */
    ApplicationSpec anonymousApplication() {
        return ApplicationSpec.of(RELEASE.number(), cluster.nameServers()).withAgent();
    }

    NameServerClient newClient() {
        return NameServerClient.start(ClientOptions.of(cluster.nameServers())
                .withTimeout(Activities.CALL_TIMEOUT)
                .withTls(TlsOptions.trusting(files.resolve(AUTHORITY)))
                .withCredentials(CLIENT));
    }

    /** Returns each node in turn. */
    RaftnsNode nodeFor(int round) {
        return cluster.nodes().get(round % cluster.nodes().size());
    }
}

package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.ConfigFault;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.node.config.SecurityConfig;
import io.github.raftns.namesrv.replication.peer.PeerTls;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.access.AccessPolicy;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.namesrv.request.health.NodeCondition;
import io.github.raftns.namesrv.server.http.HttpSecurity;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.client.ClientSecurity;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsFault;
import io.github.raftns.rpc.tls.TlsMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Holds a node's certificates and access policy for as long as it runs, reloads them from their files, and says what about
 * them needs attention. Thread-safe; only {@link #reload} may wait for a disk.
 */
final class NodeSecurity {
    static final Duration RELOAD_INTERVAL = Duration.ofSeconds(1);

    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    /** The remoting port uses this TLS configuration, and so does the HTTP port if it has TLS. */
    final ServerTls remoting;

    final ServerTls raft;
    final PeerTls peers;
    final RefusalLog refusals;
    final AccessControl access;

    private final SecurityConfig config;
    private final SystemTime time;
    private final Optional<PolicyReloader> policyFile;
    private volatile String policyDigest = "";

    /** @param knownMembers supplies the members beyond those of {@code raft.peers}; called on any thread */
    NodeSecurity(NodeConfig node, Supplier<List<Member>> knownMembers, SystemTime time) throws StartRefused {
        this.time = time;
        config = node.security();
        refusals = new RefusalLog(time);
        access = new AccessControl(AccessPolicy.NONE, node.self().id(), time, refusals);

        try {
            remoting = ServerTls.load(node.tls());
            raft = config.raftFiles().isEmpty()
                    ? ServerTls.disabled()
                    : ServerTls.loadMutual(
                            config.raftTls(), config.raftFiles().get(), () -> memberHosts(node, knownMembers.get()));
            policyFile = config.accessPolicy().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new PolicyReloader(config.accessPolicy().get(), this::use));
        } catch (TlsFault wrong) {
            throw new StartRefused(wrong.getMessage(), wrong);
        } catch (ConfigFault wrong) {
            throw new StartRefused("raft.accessPolicy: " + wrong.getMessage(), wrong);
        }
        peers = new PeerTls(
                raft,
                (host, dialled, reason) -> refusals.record(
                        RefusalLog.Result.REFUSED,
                        host,
                        dialled ? "the TLS handshake of the Raft port" : "a Raft connection",
                        reason));
        if (config.brokerTls()) {
            remoting.prepared().join();
        }
    }

    private static List<String> memberHosts(NodeConfig node, List<Member> known) {
        Stream<String> hosts = Stream.concat(node.members().stream(), known.stream())
                .map(member -> member.raft().host());
        return Stream.concat(hosts, node.security().raftSharedName().stream())
                .distinct()
                .toList();
    }

    private void use(AccessPolicy policy) {
        access.use(policy);
        policyDigest = policy.digest();
    }

    private String raftTlsMode() {
        return config.raftTls() == TlsMode.DISABLED
                ? ""
                : config.raftTls().name().toLowerCase(Locale.ROOT);
    }

    /** Members normally share one TLS mode, so requests to them use TLS only if this node's mode enforces it. */
    ClientSecurity towardsMembers() {
        return ClientSecurity.of(
                remoting.mode() == TlsMode.ENFORCING ? remoting : ServerTls.disabled(), access.memberSigner());
    }

    ClientSecurity towardsBrokers() {
        return ClientSecurity.of(config.brokerTls() ? remoting : ServerTls.disabled(), access.brokerSigner());
    }

    HttpSecurity http() {
        return new HttpSecurity(remoting, config.httpTls(), access);
    }

    /** @param certificates receives the result of checking each certificate's files */
    synchronized void reload(Consumer<ServerTls.Look> certificates) {
        certificates.accept(remoting.lookAgain());
        certificates.accept(raft.lookAgain());
        peers.closeUntrusted();
        policyFile.ifPresent(PolicyReloader::check);
        refusals.tick();
    }

    NodeCondition.Security summary() {
        List<String> operatorWarnings = new ArrayList<>(access.policy().publishedSecretWarnings());
        policyRefusal().ifPresent(why -> operatorWarnings.add("the former access policy stays in use: " + why));
        if (access.policy().hasLimitsThatAnonymousCallersLack()) {
            operatorWarnings.add(
                    "the access policy limits brokers, but anonymous callers may register any; set anonymous=reader");
        }
        operatorWarnings.addAll(refusals.recent());
        return new NodeCondition.Security(
                policyFile.isPresent() ? access.policy().mode().toString() : "",
                policyDigest,
                raftTlsMode(),
                operatorWarnings);
    }

    Optional<String> policyRefusal() {
        return policyFile.flatMap(PolicyReloader::refusal);
    }

    /** Returns the lines that {@code ns status} shows to every reader. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();

        if (!access.policy().certificates().isEmpty() && !remoting.verifiesClients()) {
            warnings.add("the access policy names certificates, but none is verified; set tls.server.authClient=true,"
                    + " tls.server.need.client.auth=optional and tls.server.trustCertPath");
        }
        if (access.isEnforcing() && config.raftTls() != TlsMode.ENFORCING) {
            warnings.add(
                    "the access policy is enforced, but the Raft port accepts plain connections, so whoever reaches it"
                            + " controls the cluster; set raft.tls.mode to permissive on all nodes, and then to enforcing");
        }
        addCertificateWarnings("remoting", remoting, warnings);
        addCertificateWarnings("Raft", raft, warnings);
        List<String> plain = peers.plainConnections();
        if (!plain.isEmpty()) {
            warnings.add("Raft connections are still plain, so do not enforce TLS yet: " + String.join(", ", plain));
        }

        return warnings;
    }

    Optional<String> expiredRaftCertificate() {
        return raft.notAfter()
                .filter(end -> end.toEpochMilli() < time.millis())
                .map(end -> "other nodes refuse the certificate of the Raft port, which expired at " + end
                        + "; replace its files");
    }

    private void addCertificateWarnings(String port, ServerTls tls, List<String> warnings) {
        String certificate = "certificate of the " + port + " port";
        tls.whyFilesAreRefused().ifPresent(why -> warnings.add("the former " + certificate + " stays in use: " + why));
        Instant now = Instant.ofEpochMilli(time.millis());
        tls.notAfter()
                .filter(end -> end.isBefore(now.plus(EXPIRY_WARNING)))
                .ifPresent(end -> warnings.add("the " + certificate
                        + (end.isBefore(now) ? " expired at " : " expires at ") + end + "; replace its files"));
    }
}

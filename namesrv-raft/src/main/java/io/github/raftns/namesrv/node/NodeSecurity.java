package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.AccessPolicyFile;
import io.github.raftns.namesrv.node.config.ConfigFault;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.node.config.SecurityConfig;
import io.github.raftns.namesrv.replication.lifecycle.UpgradeState;
import io.github.raftns.namesrv.replication.peer.PeerTls;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.access.AccessPolicy;
import io.github.raftns.namesrv.request.access.RefusalLog;
import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.namesrv.request.health.NodeCondition;
import io.github.raftns.namesrv.server.http.HttpSecurity;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.client.ClientSecurity;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsFault;
import io.github.raftns.rpc.tls.TlsMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a node's certificates and access policy for as long as it runs, reloads them from their files, and says what about
 * them needs attention. Thread-safe; only the methods that read or write files may wait for a disk.
 */
final class NodeSecurity {
    private static final Logger LOG = LoggerFactory.getLogger(NameServerNode.class); // where operators find the events

    static final Duration RELOAD_INTERVAL = Duration.ofSeconds(1);

    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    /** The remoting port uses this TLS configuration, and so does the HTTP port if it has TLS. */
    final ServerTls remoting;

    final ServerTls raft;
    final PeerTls peers;
    final RefusalLog refusals;
    final AccessControl access;

    private final SecurityConfig config;
    private final NodeKeys keys;
    private final SystemTime time;
    private final Optional<PolicyReloader> policyFile;
    private final Supplier<List<String>> hostNames;
    private final Supplier<UpgradeState> upgrade;
    private volatile String policyDigest = "";
    private List<String> loggedProblems = List.of(); // guarded by this

    /**
     * Both suppliers are called on any thread.
     *
     * @param knownMembers supplies the members beyond those of {@code raft.peers}
     */
    NodeSecurity(NodeConfig node, Supplier<List<Member>> knownMembers, Supplier<UpgradeState> upgrade, SystemTime time)
            throws StartRefused {
        this.upgrade = upgrade;
        hostNames = () -> memberHosts(node, knownMembers.get(), node.security().httpHosts().stream());
        this.time = time;
        config = node.security();
        refusals = new RefusalLog(time);
        access = new AccessControl(AccessPolicy.NONE, node.self().id(), time, refusals);

        try {
            remoting = ServerTls.load(node.tls());
            keys = new NodeKeys(node);
            raft = config.raftFiles().isEmpty()
                    ? keys.clusterKey
                    : ServerTls.loadMutual(
                            config.raftFiles().get(),
                            () -> memberHosts(node, knownMembers.get(), config.raftSharedName().stream()));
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
                this::plainPeers,
                (host, dialled, reason) -> refusals.record(
                        RefusalLog.Result.REFUSED,
                        host,
                        dialled ? "the TLS handshake of the Raft port" : "a Raft connection",
                        reason),
                time);
        if (config.brokerTls()) {
            remoting.prepared().join();
        }
    }

    /** Returns the reasons for which a missing cluster key or a wrong policy would refuse a start. It logs nothing. */
    static List<String> problemsOfFiles(NodeConfig node) {
        List<String> problems = new ArrayList<>();
        NodeKeys.whyKeyIsMissing(node).ifPresent(problems::add);
        node.security().accessPolicy().ifPresent(file -> {
            try {
                AccessPolicyFile.parse(file, AccessPolicyFile.content(file));
            } catch (ConfigFault wrong) {
                problems.add("raft.accessPolicy: " + wrong.getMessage());
            }
        });
        return problems;
    }

    private static List<String> memberHosts(NodeConfig node, List<Member> known, Stream<String> further) {
        Stream<String> hosts = Stream.concat(node.members().stream(), known.stream())
                .map(member -> member.raft().host());
        return Stream.concat(hosts, further).distinct().toList();
    }

    private void use(AccessPolicy policy) {
        access.use(policy);
        policyDigest = policy.digest();
    }

    /**
     * Only a node whose own data is that of an unfinalized cluster accepts a plain peer. So an empty node never does.
     */
    private PeerTls.PlainPeers plainPeers() {
        if (config.refusesPlainPeers()) {
            return PeerTls.PlainPeers.REFUSED;
        }
        return switch (upgrade.get()) {
            case UNKNOWN -> PeerTls.PlainPeers.UNDECIDED;
            case UNFINALIZED -> raft.hasCertificate() ? PeerTls.PlainPeers.ACCEPTED : PeerTls.PlainPeers.REFUSED;
            case WITHOUT_PEERS, FINALIZED -> PeerTls.PlainPeers.REFUSED;
        };
    }

    /** Begins to use the cluster key and the admin token. Call it before a port opens. */
    synchronized void loadKeys() throws StartRefused {
        keys.load();
        access.use(keys.secrets());
        restoreToken();
    }

    /** Writes the file of the admin token if that is missing, as after the loss of the directory, or out of date. */
    void restoreToken() {
        keys.writeToken(upgrade.get() != UpgradeState.FINALIZED, true);
    }

    Optional<String> whyPeersAreImpossible() {
        return raft.hasCertificate() ? Optional.empty() : Optional.of(keys.howToGetKey());
    }

    /** Members normally share one TLS mode, so requests to them use TLS only if this node's mode enforces it. */
    ClientSecurity towardsMembers() {
        return ClientSecurity.of(
                remoting.mode() == TlsMode.ENFORCING ? remoting : ServerTls.disabled(), access.memberSigner());
    }

    ClientSecurity towardsBrokers() {
        return ClientSecurity.of(config.brokerTls() ? remoting : ServerTls.disabled(), access.brokerSigner());
    }

    /** Returns the ways to reach a stock NameServer, which may enforce TLS and checks no signature. */
    List<ClientSecurity> towardsStock() {
        ClientSecurity tls = ClientSecurity.of(remoting, RequestSigner.NONE);
        return remoting.mode() == TlsMode.ENFORCING ? List.of(tls) : List.of(ClientSecurity.NONE, tls);
    }

    HttpSecurity http() {
        return new HttpSecurity(remoting, config.httpTls(), access, hostNames);
    }

    /** @param certificates receives the result of checking each certificate's files */
    synchronized void reload(Consumer<ServerTls.Look> certificates) {
        certificates.accept(remoting.lookAgain());
        ServerTls.Look ofKey = keys.clusterKey.lookAgain();
        certificates.accept(ofKey);
        if (ofKey == ServerTls.Look.RENEWED) {
            access.use(keys.secrets());
        }
        ServerTls.Look ofRaft = ofKey;
        if (config.raftFiles().isPresent()) {
            ofRaft = raft.lookAgain();
            certificates.accept(ofRaft);
        }
        if (ofRaft == ServerTls.Look.RENEWED) {
            peers.redialWithTls();
        }
        peers.closeUntrusted();
        logPeerProblems();
        policyFile.ifPresent(PolicyReloader::check);
        refusals.tick();
        keys.writeToken(upgrade.get() != UpgradeState.FINALIZED, false);
    }

    private void logPeerProblems() {
        List<String> problems = peerProblems();
        problems.stream()
                .filter(problem -> !loggedProblems.contains(problem))
                .forEach(problem -> LOG.warn("event=peer-tls reason={}", Printable.quoted(problem)));
        loggedProblems = problems;
    }

    /** Returns a line for each peer with which TLS fails. */
    List<String> peerProblems() {
        return Stream.concat(peers.certificateProblems().stream(), peers.peersWithoutTls().stream())
                .toList();
    }

    /**
     * Returns what must stop a rolling upgrade. Nodes with different keys still agree over plain connections, so
     * finalizing would separate them.
     */
    List<String> upgradeObstacles() {
        return peers.acceptsPlain() ? peers.certificateProblems() : List.of();
    }

    /** Returns what fails {@code ns status}. A peer that fails TLS is only a warning at a node that does without it. */
    List<String> troubles(boolean leaderReachable) {
        return Stream.concat(
                        expiredRaftCertificate().stream(),
                        (leaderReachable ? upgradeObstacles() : peerProblems()).stream())
                .toList();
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
                peers.acceptsPlain() ? "permissive" : "enforcing",
                operatorWarnings);
    }

    Optional<String> policyRefusal() {
        return policyFile.flatMap(PolicyReloader::refusal);
    }

    /** Returns the lines that {@code ns status} shows to every reader. */
    List<String> warnings(boolean leaderReachable) {
        List<String> warnings = new ArrayList<>();

        if (!access.policy().certificates().isEmpty() && !remoting.verifiesClients()) {
            warnings.add("the access policy names certificates, but none is verified; set tls.server.authClient=true,"
                    + " tls.server.need.client.auth=optional and tls.server.trustCertPath");
        }
        if (access.policy().anonymous() == Role.NONE
                && access.policy().forMembers().isEmpty()
                && config.raftFiles().isPresent()
                && keys.clusterKey.clusterKey().isEmpty()) {
            warnings.add(
                    "the nodes cannot ask each other for their status under anonymous=none; give all the same cluster key");
        }
        keys.whyTokenIsUnwritten().ifPresent(warnings::add);
        keys.clusterKey.whyFilesAreRefused().ifPresent(why -> warnings.add("this file is not used: " + why));
        addCertificateWarnings("remoting", remoting, warnings);
        if (config.raftFiles().isPresent()) {
            addCertificateWarnings("Raft", raft, warnings);
        }
        peerProblems().stream()
                .filter(Predicate.not(troubles(leaderReachable)::contains))
                .forEach(warnings::add);
        return warnings;
    }

    /** Returns nothing for a cluster key, whose dates do not count. */
    Optional<Instant> raftCertificateExpiry() {
        return raft.isOfClusterKey() ? Optional.empty() : raft.notAfter();
    }

    private Optional<String> expiredRaftCertificate() {
        return raftCertificateExpiry()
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

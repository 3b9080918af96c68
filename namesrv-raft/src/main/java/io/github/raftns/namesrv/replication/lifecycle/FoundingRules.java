package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.time.MonotonicClock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Lets nodes that have no history agree on the one that founds it: at a first start, a restore or a migration.
 *
 * <p>The founder is the node that names a backup, else the one with the newest log, else the one with the lowest id. It
 * stores a promise to itself, the others copy that promise when they see it in its report, and it founds once enough
 * reports show it. A node holds one promise at a time, and withdraws it only after its founder has.
 */
final class FoundingRules {
    private static final Comparator<NodeReport> BEST_FOUNDER_FIRST = Comparator.comparing(
                    (NodeReport report) -> report.backup().isEmpty())
            .thenComparing(NodeReport::lastLog, Comparator.reverseOrder())
            .thenComparing(NodeReport::id);

    private final LifecycleSettings settings;
    private final BackupSource backups;
    private final Supplier<UUID> ids;
    private final MonotonicClock clock;
    private final BooleanSupplier hasFailedHandshakes;
    private OptionalLong listeningSinceNanos = OptionalLong.empty();
    private Optional<BackupSummary> backup = Optional.empty();

    FoundingRules(
            LifecycleSettings settings,
            BackupSource backups,
            Supplier<UUID> ids,
            MonotonicClock clock,
            BooleanSupplier hasFailedHandshakes) {
        this.hasFailedHandshakes = hasFailedHandshakes;
        this.settings = settings;
        this.backups = backups;
        this.ids = ids;
        this.clock = clock;
    }

    /** Returns the value of {@link NodeReport#backup} for an empty node. */
    Optional<String> backupChecksum() {
        return backups.isConfigured()
                ? backup.map(BackupSummary::checksum).or(() -> Optional.of(""))
                : Optional.empty();
    }

    /** Chooses the step of an empty node that has heard only empty nodes. */
    Step start(MemberReports reports) throws CannotRun {
        if (settings.bootstrap() == Bootstrap.NEVER) {
            return new Step.Wait("the data directory is empty, no cluster answers, and raft.bootstrap=never forbids"
                    + " founding one" + otherClusters(reports)
                    + (backups.isConfigured()
                            ? "; for the restore, take that setting out on every node and restart them"
                            : ""));
        }
        if (listeningSinceNanos.isEmpty()) {
            listeningSinceNanos = OptionalLong.of(clock.nanoTime());
        }
        verifyBackup();
        Optional<String> obstacle = disagreement(reports);
        if (obstacle.isPresent()) {
            return new Step.Wait(obstacle.get());
        }
        boolean restores = reports.all().anyMatch(report -> report.backup().isPresent());
        boolean byMajority = settings.bootstrap() == Bootstrap.MAJORITY && !restores;
        List<Member> members = settings.listed();
        Step step = agree(
                reports,
                members,
                byMajority ? members.size() / 2 + 1 : members.size(),
                restores
                        ? "a restore needs every node in raft.peers"
                        : "a first start needs " + (byMajority ? "a majority of" : "every node in") + " raft.peers");
        if (step instanceof Step.Found && hasFailedHandshakes.getAsBoolean()) {
            return new Step.Wait(
                    "no cluster is founded beside a node that fails the TLS handshake, since that may hold the data of one");
        }
        return step instanceof Step.Found && isStillListening()
                ? new Step.Wait("listening for an existing cluster before founding a new one")
                : step;
    }

    /** Chooses the step of a node on a format 1 directory. */
    Step migrate(MemberReports reports) {
        int voters = reports.self().disk().formatOneVoters();
        if (voters > 1 && voters != settings.listed().size()) {
            return new Step.Refuse(
                    "the data directory belongs to a cluster of " + voters + " nodes, but raft.peers lists "
                            + settings.listed().size() + "; upgrade with the raft.peers that the cluster had");
        }
        List<Member> members = voters == 1 ? List.of(settings.self()) : settings.listed();
        return agree(
                reports,
                members,
                members.size() / 2 + 1,
                "the migration from format 1 needs a majority of the nodes with their data and this release"
                        + " (if that data is gone for good, run \"ns recover\")");
    }

    private void verifyBackup() throws CannotRun {
        if (!backups.isConfigured() || backup.isPresent()) {
            return;
        }
        BackupSummary verified = backups.verify();
        if (verified.featureLevel() > settings.supportedLevel()) {
            throw new CannotRun("raft.restoreFrom: the backup has feature level " + verified.featureLevel()
                    + ", but release " + settings.version() + " supports only level " + settings.supportedLevel()
                    + "; restore it with a newer release");
        }
        backup = Optional.of(verified);
    }

    private static Optional<String> disagreement(MemberReports reports) {
        NodeReport self = reports.self();
        for (NodeReport other : reports.others()) {
            if (!other.listed().equals(self.listed())) {
                return Optional.of("raft.peers lists " + self.listed() + " here but " + other.listed() + " on node "
                        + other.id() + "; a first start needs the same list on all nodes");
            }
        }
        if (reports.all().map(NodeReport::id).distinct().count() < reports.all().count()) {
            return Optional.of("two nodes have the same raft.nodeId; give each its own");
        }
        List<NodeReport> restoring =
                reports.all().filter(report -> report.backup().isPresent()).toList();
        if (restoring.stream().anyMatch(report -> report.backup().get().isEmpty())) {
            return Optional.of("the backup that raft.restoreFrom names is being verified");
        }
        if (restoring.stream().map(NodeReport::backup).distinct().count() > 1) {
            return Optional.of("raft.restoreFrom names different backups on the nodes "
                    + restoring.stream().map(NodeReport::id).toList() + "; name one backup, or name it on one node");
        }
        return Optional.empty();
    }

    /** Delays founding, since the listed nodes may be emptied members of a larger cluster that will soon call them. */
    private boolean isStillListening() {
        return clock.nanoTime() - listeningSinceNanos.orElseThrow()
                < settings.listenBeforeFounding().toNanos();
    }

    private Step agree(MemberReports reports, List<Member> members, int needed, String rule) {
        NodeReport self = reports.self();
        Optional<Promise> promise = self.disk().promise();
        if (promise.isPresent() && !promise.get().founder().equals(self.id())) {
            return keepOrWithdraw(reports, promise.get());
        }
        List<NodeReport> present = members.stream()
                .flatMap(member -> reports.of(member.id()).stream())
                .filter(report -> report.is(self.disk().condition()))
                .sorted(BEST_FOUNDER_FIRST)
                .toList();
        if (present.size() < needed) {
            List<Member> missing = members.stream()
                    .filter(member ->
                            present.stream().noneMatch(report -> report.id().equals(member.id())))
                    .toList();
            return new Step.Wait("waiting for the nodes " + missing + ": " + rule + otherClusters(reports));
        }
        NodeReport founder = present.get(0);
        if (!founder.id().equals(self.id())) {
            return follow(founder, promise);
        }
        if (promise.isEmpty()) {
            return new Step.StorePromise(Optional.of(new Promise(self.id(), ids.get())));
        }
        long promised = present.stream()
                .filter(report -> report.disk().promise().equals(promise))
                .count();
        return promised < needed
                ? new Step.Wait("founding the cluster: waiting for the other nodes to agree")
                : new Step.Found(founding(reports, promise.get().historyId(), members));
    }

    private static Step keepOrWithdraw(MemberReports reports, Promise promise) {
        boolean withdrawn = reports.of(promise.founder())
                .filter(founder -> !founder.disk().promise().equals(Optional.of(promise)))
                .isPresent();
        return withdrawn ? new Step.StorePromise(Optional.empty()) : waitForFounder(promise.founder());
    }

    private static Step follow(NodeReport founder, Optional<Promise> promiseToSelf) {
        if (promiseToSelf.isPresent()) {
            return new Step.StorePromise(Optional.empty());
        }
        Optional<Promise> offered =
                founder.disk().promise().filter(promise -> promise.founder().equals(founder.id()));
        return offered.isPresent() ? new Step.StorePromise(offered) : waitForFounder(founder.id());
    }

    private static Step waitForFounder(NodeId founder) {
        return new Step.Wait("waiting for node " + founder + " to found the cluster");
    }

    private Founding founding(MemberReports reports, UUID historyId, List<Member> members) {
        NodeReport self = reports.self();
        History history = History.first(historyId);
        Founding.Source source = Founding.Source.NOTHING;
        int level = self.foundingLevel();
        if (self.is(DiskState.Condition.FORMAT_ONE)) {
            history = self.disk().history().orElseThrow().successor(historyId);
            source = Founding.Source.OWN_DIRECTORY;
        } else if (backup.isPresent()) {
            history = History.restored(historyId, backup.get().historyId());
            source = Founding.Source.BACKUP;
            level = Math.max(level, backup.get().featureLevel());
        } else {
            level = Math.max(level, levelOfFirstStart(reports, members));
        }
        return new Founding(
                self.clusterId().orElseGet(ids),
                history,
                source,
                members.stream()
                        .map(member -> ClusterMember.expected(member, MemberRole.VOTER))
                        .toList(),
                level,
                members.size() == 1);
    }

    /** Returns the highest level that all support. A silent member may run an older release. */
    private static int levelOfFirstStart(MemberReports reports, List<Member> members) {
        return members.stream()
                .mapToInt(member ->
                        reports.of(member.id()).map(NodeReport::supportedLevel).orElse(Membership.LOWEST_FEATURE_LEVEL))
                .min()
                .orElseThrow();
    }

    private static String otherClusters(MemberReports reports) {
        return reports.otherClusters().isEmpty()
                ? ""
                : "; the nodes at " + reports.otherClusters() + " have another raft.clusterId";
    }
}

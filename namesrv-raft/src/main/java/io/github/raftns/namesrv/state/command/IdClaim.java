package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.MasterOrder;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.StockTiming;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Decides whether a registering broker gets the id that it claims. The state machine applies the decision, and the
 * leader checks it first, so that a refused claim costs no log entry. A <em>repeat</em> is a stock broker's
 * registration with the id that it last used on the same connection.
 *
 * <pre>
 * the claim                                                          result
 * of an id whose holder elsewhere has a later state version          refused
 * with strict names: of a name whose replicas are of another cluster refused
 * with strict names: of a held id, without an election               refused
 * a repeat that would undo a change of the last 24 s                 refused, by the leader alone
 * the first repeat of id 0, if another holder is not fenced          refused, by the leader alone
 * of id 0 without an election, if another holder answers a probe     refused, by the leader alone
 * any other                                                          granted
 * </pre>
 *
 * <p>An election is recognised by a later state version, or else by a replica's claim of id 0, since DLedger elects
 * without a state version. Strict names do not apply to a renewal, so turning them on removes no broker.
 *
 * <p>Without strict names, two slaves with one id replace each other as in stock. That loses no message, whereas a
 * refused slave would not learn its master's address, and so would stop replicating.
 *
 * @param cluster the broker name's cluster; may be null if it has no replicas
 * @param replicas the broker name's replicas, by id
 */
public record IdClaim(Registration registration, ClusterName cluster, SortedMap<BrokerId, ReplicaRecord> replicas) {
    /** For this long the leader lets no repeat undo a change. It is less than the usual registration period. */
    private static final long PROTECTED_MILLIS = StockTiming.REPLY_TIMEOUT_MILLIS;

    /** Returns why the state machine refuses the claim, if it does. */
    public Optional<Outcome.Refused> refusal(BooleanSupplier strictNames) {
        BrokerIdentity claimant = registration.broker();
        Optional<ReplicaRecord> holder = holderElsewhere();
        if (holder.isPresent() && stateVersion(holder.get()) > stateVersion()) {
            return refused(
                    Refusal.NEWER_STATE_VERSION,
                    claimant.key() + " is held by " + holder.get().address() + " with state version "
                            + stateVersion(holder.get()) + ", " + claimant.address() + " reports " + stateVersion());
        }
        if (replicas.isEmpty() || isRenewal() || !strictNames.getAsBoolean()) {
            return Optional.empty();
        }
        if (!claimant.cluster().equals(cluster) && replicas.values().stream().noneMatch(this::isOfSameCluster)) {
            return refused(
                    Refusal.NAME_TAKEN,
                    claimant.name() + " belongs to cluster " + cluster + ", " + claimant.address()
                            + " claims it for cluster " + claimant.cluster());
        }
        return holder.filter(replica -> !isElectedOver(replica)).map(this::refusalInFavourOf);
    }

    /** Returns the master at another address whose id is claimed without an election. */
    public Optional<ReplicaRecord> rivalMaster() {
        return holderElsewhere().filter(holder -> holder.key().id().isMaster() && !isElectedOver(holder));
    }

    /** Returns whether the cluster has refused this claimant in favour of the present master before. */
    public boolean followsMasterIn(MasterOrder order) {
        return rivalMaster()
                .filter(master ->
                        order.precedes(master.address(), registration.broker().address()))
                .isPresent();
    }

    public Outcome.Refused refusalInFavourOf(ReplicaRecord holder) {
        return new Outcome.Refused(
                Refusal.NAME_TAKEN,
                holder.key() + " is held by " + holder.address() + ", "
                        + registration.broker().address() + " claims it");
    }

    /**
     * Returns why the claim is refused if it only repeats the id that its connection last used. Such a repeat may have
     * waited on a slow node while the group elected another master. Or its sender has paused, for any length of time,
     * and registers once more before it learns of that election.
     *
     * @param nowMillis the leader's wall clock. If it is far from the former leader's, no change counts as recent
     * @param isFirst whether it is the claimant's first repeat since the id got its present holder
     */
    public Optional<Outcome.Refused> refusalOfRepeat(long nowMillis, boolean isFirst) {
        Stream<ReplicaRecord> recent = Stream.concat(holderElsewhere().stream(), underAnotherId().stream())
                .filter(replica -> Math.abs(nowMillis - replica.registeredAtMillis()) < PROTECTED_MILLIS);
        Optional<ReplicaRecord> liveMaster =
                holderElsewhere().filter(holder -> isFirst && holder.key().id().isMaster() && !holder.isFenced());
        return Stream.concat(recent, liveMaster.stream())
                .filter(replica -> stateVersion(replica) >= stateVersion())
                .findFirst()
                .flatMap(replica -> refused(
                        Refusal.STALE_EPOCH,
                        replica.address() + " has become " + replica.key()
                                + ", and this registration may be older; the next one decides"));
    }

    /** Returns the replica that an operator should be warned about: one that has the id or is of another cluster. */
    public Optional<ReplicaRecord> rival() {
        if (holderElsewhere().isPresent()) {
            return holderElsewhere().filter(holder -> !isElectedOver(holder));
        }
        return isRenewal()
                ? Optional.empty()
                : replicas.values().stream()
                        .filter(replica -> !isOfSameCluster(replica))
                        .min(Comparator.comparing(this::hasSameAddress).thenComparing(ReplicaRecord::key));
    }

    /** Returns the claimant's stored replica if that has another id than the claimed one. */
    public Optional<ReplicaRecord> underAnotherId() {
        return replicas.values().stream()
                .filter(replica -> hasSameAddress(replica)
                        && !replica.key().equals(registration.broker().key()))
                .findFirst();
    }

    private Optional<ReplicaRecord> holderElsewhere() {
        return holder().filter(replica -> !hasSameAddress(replica));
    }

    private boolean isRenewal() {
        return holder().filter(replica -> replica.identity().equals(registration.broker()))
                .isPresent();
    }

    private Optional<ReplicaRecord> holder() {
        return Optional.ofNullable(replicas.get(registration.broker().id()));
    }

    private boolean isElectedOver(ReplicaRecord holder) {
        return stateVersion() > stateVersion(holder)
                || (stateVersion() == stateVersion(holder)
                        && registration.broker().id().isMaster()
                        && underAnotherId().isPresent());
    }

    private boolean hasSameAddress(ReplicaRecord replica) {
        return replica.address().equals(registration.broker().address());
    }

    private boolean isOfSameCluster(ReplicaRecord replica) {
        return replica.cluster().equals(registration.broker().cluster());
    }

    private long stateVersion() {
        return registration.table().version().stateVersion();
    }

    private static long stateVersion(ReplicaRecord replica) {
        return replica.dataVersion().stateVersion();
    }

    private static Optional<Outcome.Refused> refused(Refusal reason, String detail) {
        return Optional.of(new Outcome.Refused(reason, detail));
    }
}

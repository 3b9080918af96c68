package io.github.raftns.namesrv.state.command;

import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.StockTiming;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Decides whether a registering broker gets the id that it claims. The state machine applies the decision, and the
 * leader asks it first, so that a lost claim costs no log entry.
 *
 * <pre>
 * the claim                                                          result
 * of an id whose holder elsewhere has a later state version          refused
 * with strict names: of a name whose members are of another cluster  refused
 * with strict names: of a held id, without an election               refused
 * a repeat that would undo a change of the last 24 s                 refused, by the leader alone
 * any other                                                          granted
 * </pre>
 *
 * <p>An election shows in a later state version, or else in a member's claim of id 0, since DLedger elects without a
 * state version. A renewal claims nothing, so turning strict names on removes no broker.
 *
 * @param cluster that of the broker name; may be null if it has no members
 * @param members those of the broker name, by id
 */
public record IdClaim(Registration registration, ClusterName cluster, SortedMap<BrokerId, MemberRecord> members) {
    /** Less than the usual period. The state machine applies it, so another value needs a new feature level. */
    private static final long PROTECTED_MILLIS = StockTiming.REPLY_TIMEOUT.toMillis();

    /** Returns why the state refuses the claim. */
    public Optional<Outcome.Refused> refusal(BooleanSupplier strictNames) {
        BrokerIdentity claimant = registration.broker();
        Optional<MemberRecord> holder = holderElsewhere();
        if (holder.isPresent() && stateVersion(holder.get()) > stateVersion()) {
            return refused(
                    Refusal.NEWER_STATE_VERSION,
                    claimant.key() + " is held by " + holder.get().address() + " with state version "
                            + stateVersion(holder.get()) + ", " + claimant.address() + " reports " + stateVersion());
        }
        if (members.isEmpty() || isRenewal() || !strictNames.getAsBoolean()) {
            return Optional.empty();
        }
        if (!claimant.cluster().equals(cluster) && members.values().stream().noneMatch(this::isOfSameCluster)) {
            return refused(
                    Refusal.NAME_TAKEN,
                    claimant.name() + " belongs to cluster " + cluster + ", " + claimant.address()
                            + " claims it for cluster " + claimant.cluster());
        }
        return holder.filter(member -> !isElectedOver(member))
                .flatMap(member -> refused(
                        Refusal.NAME_TAKEN,
                        claimant.key() + " is held by " + member.address() + ", " + claimant.address() + " claims it"));
    }

    /**
     * Returns why the claim is refused if it only repeats the id that its connection last used. Such a repeat may have
     * waited on a slow node while the group elected another master.
     *
     * @param nowMillis the leader's wall clock. If that differs much from its predecessor's, the repeat is granted
     */
    public Optional<Outcome.Refused> refusalOfRepeat(long nowMillis) {
        return Stream.concat(holderElsewhere().stream(), underAnotherId().stream())
                .filter(member -> stateVersion(member) >= stateVersion()
                        && Math.abs(nowMillis - member.registeredAtMillis()) < PROTECTED_MILLIS)
                .findFirst()
                .flatMap(member -> refused(
                        Refusal.STALE_EPOCH,
                        member.address() + " has just become " + member.key()
                                + ", and this registration may be older; the next one decides"));
    }

    /** Returns the member that an operator should be warned about: one that has the id or is of another cluster. */
    public Optional<MemberRecord> rival() {
        if (holderElsewhere().isPresent()) {
            return holderElsewhere().filter(holder -> !isElectedOver(holder));
        }
        return isRenewal()
                ? Optional.empty()
                : members.values().stream()
                        .filter(member -> !isOfSameCluster(member))
                        .min(Comparator.comparing(this::hasSameAddress).thenComparing(MemberRecord::key));
    }

    /** Returns the member that the claimant has been so far, if it changes its id. */
    public Optional<MemberRecord> underAnotherId() {
        return members.values().stream()
                .filter(member -> hasSameAddress(member)
                        && !member.key().equals(registration.broker().key()))
                .findFirst();
    }

    private Optional<MemberRecord> holderElsewhere() {
        return holder().filter(member -> !hasSameAddress(member));
    }

    private boolean isRenewal() {
        return holder().filter(member -> member.identity().equals(registration.broker()))
                .isPresent();
    }

    private Optional<MemberRecord> holder() {
        return Optional.ofNullable(members.get(registration.broker().id()));
    }

    private boolean isElectedOver(MemberRecord holder) {
        return stateVersion() > stateVersion(holder)
                || (stateVersion() == stateVersion(holder)
                        && registration.broker().id().isMaster()
                        && underAnotherId().isPresent());
    }

    private boolean hasSameAddress(MemberRecord member) {
        return member.address().equals(registration.broker().address());
    }

    private boolean isOfSameCluster(MemberRecord member) {
        return member.cluster().equals(registration.broker().cluster());
    }

    private long stateVersion() {
        return registration.table().version().stateVersion();
    }

    private static long stateVersion(MemberRecord member) {
        return member.dataVersion().stateVersion();
    }

    private static Optional<Outcome.Refused> refused(Refusal reason, String detail) {
        return Optional.of(new Outcome.Refused(reason, detail));
    }
}

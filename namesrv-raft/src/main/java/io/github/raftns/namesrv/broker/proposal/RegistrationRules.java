package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.broker.liveness.RestartCheck;
import io.github.raftns.namesrv.broker.proposal.RegistrationFacts.FormerProcess;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.IdClaim;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.MasterOrder;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Decides what the leader does with a registration, as a pure function of its {@link RegistrationFacts}. The first row
 * that applies decides.
 *
 * <pre>
 * the registration                                    decision
 * --------------------------------------------------  --------------------------------------------------------
 * has waited for longer than its broker does          Shed
 * updates a registration that no longer exists        Reply: refused, STALE_EPOCH
 * is an update that is older than the stored one      Reply: unchanged
 * is a difference whose Base is outdated              Reply: refused, BASE_MOVED
 * loses its IdClaim                                   RefuseClaim
 * is a slave's, whose address is in the MasterOrder   EndMasterOrder
 * repeats an id, and would undo a recent change       RefuseRepeat
 * repeats id 0 for the first time after losing it     RefuseRepeat, unless that broker is fenced
 * claims id 0 of a master that is not fenced          RefuseIfMasterAnswers, unless it was elected
 * may come from a new process                         AskAboutFormerProcess
 * is a difference from a new process                  Reply: refused, BODY_REQUIRED
 * has used up its retries, and is no whole table      Shed
 * has retries left, and changes nothing               Confirm
 * arrived before its broker's epoch began             Reply: refused, OVERTAKEN
 * any other                                           Propose the difference; after the last retry, the table
 * </pre>
 *
 * <p>An entry names the state that it was computed from as its {@link Base}, so a concurrent deletion or expiry is
 * either seen or causes a refusal. The state machine checks a table without a base topic by topic.
 * A difference with an outdated base is not refused if the broker's epoch is the same and nothing differs any more.
 *
 * <p>A registration <em>repeats</em> an id if its broker last used that brokerId on the same connection. The last
 * three refusals do not apply to a broker that precedes the present master in the {@link MasterOrder}, and
 * only the last applies to one that follows it there.
 *
 * <p>A table that reached its node before the broker's epoch began may be a former process's: if broker-a restarts
 * while its last table waits on a follower, that table must not overwrite the new one. A stock table that would begin
 * an epoch is also refused if the broker name has changed since it arrived. {@code RegistrationSubmitter} then probes
 * the sender, and sends the table again if the sender answers within 1 s.
 *
 * <p>A late table can still undo a newer one if it is a slave's, is over 24 s late, or dates from before the broker's
 * clock was set back.
 */
final class RegistrationRules {
    /** How often a request is decided again because the state has changed under it. */
    static final int RETRIES_MAX = 3;

    /** The longest wait in the leader's queue. No broker waits longer for its reply, so by then it may be gone. */
    static final Duration WAIT_MAX = Registration.REPLY_TIMEOUT;

    /**
     * Repeated registrations within this time count as one. A broker sends each to all nodes, perhaps in chunks, and
     * after a pause it sends those of all missed periods at once. The shortest period is 10 s.
     */
    private static final Duration SAME_REPEAT = Duration.ofSeconds(5);

    /** Says what the {@link RegistrationEvaluator} does next. */
    sealed interface Decision {}

    /** Answers without a log entry. */
    record Reply(Outcome outcome) implements Decision {}

    /** Answers that the leader is too busy with what is named here. */
    record Shed(String busyWith) implements Decision {}

    /**
     * Refuses the claim to an id or a name, and reports the conflict.
     *
     * @param unlessOwnerIsDead whether liveness is first asked to remove the broker that has the id
     */
    record RefuseClaim(Outcome.Refused refusal, boolean unlessOwnerIsDead) implements Decision {}

    /** Refuses the repeat of an id that the broker no longer has, and remembers when that first happened. */
    record RefuseRepeat(Outcome.Refused refusal) implements Decision {}

    /**
     * Asks liveness whether the master still answers on a connection on which it has registered. An answer at its
     * address would prove less, since a moved broker's former address may belong to another process by now.
     *
     * @param order what the {@link MasterOrder} is to be if the claim is refused
     * @param silence for how long the master must have failed its probes. A broker that was refused before has not
     *     moved, and so can wait for a second probe. One also fails in a short pause, or after the nodes' restart.
     */
    record RefuseIfMasterAnswers(Outcome.Refused refusal, MasterOrder order, Duration silence) implements Decision {}

    /** Deletes the {@link MasterOrder}, since an election or an operator has made one of its brokers a slave. */
    record EndMasterOrder() implements Decision {}

    /** Asks liveness whether the broker's former process has ended. */
    record AskAboutFormerProcess(RestartCheck check) implements Decision {}

    /** Asks liveness whether the broker is still registered, since an expiry or fence may be under way. */
    record Confirm() implements Decision {}

    /** Writes one log entry. */
    record Propose(RegisterBroker command) implements Decision {}

    private RegistrationRules() {}

    static Decision decide(RegistrationFacts facts) {
        return outdated(facts)
                .or(() -> lostClaim(facts))
                .orElseGet(() -> facts.isRegistered() ? ofRegisteredBroker(facts) : ofNewBroker(facts));
    }

    private static Optional<Decision> outdated(RegistrationFacts facts) {
        RegistrationFacts.ReceivedRegistration request = facts.request();
        RouteView view = facts.view();
        if (facts.waited().compareTo(WAIT_MAX) > 0) {
            return Optional.of(new Shed("earlier registrations"));
        }
        if (facts.isUpdate()) {
            if (!facts.isRegistered() || !facts.stored().epoch().equals(request.updatedEpoch())) {
                // The state machine would mistake the partial update for a whole table.
                return Optional.of(refuse(Refusal.STALE_EPOCH, "the registration that it updates no longer exists"));
            }
            if (facts.version().isOlderThan(facts.stored().dataVersion())) {
                // An update includes everything not acknowledged before it, so the later one covers this one.
                return Optional.of(new Reply(new Outcome.Unchanged(view.at().index())));
            }
        }
        if (facts.isDifference() && hasBaseMoved(facts)) {
            return Optional.of(refuse(Refusal.BASE_MOVED, "the state has changed since the difference was computed"));
        }
        return Optional.empty();
    }

    /**
     * Returns whether the state has changed since the difference was computed, unless the difference is now empty. It
     * usually is, because a broker sends each change to all nodes, and another node has just submitted it. An empty
     * difference is confirmed, and the sending node compares the rest of the table once it has applied that state.
     */
    private static boolean hasBaseMoved(RegistrationFacts facts) {
        Base sent = facts.request().base();
        Base now = RegistrationDifference.base(facts.view(), facts.broker().key());
        return !sent.equals(now)
                && !(sent.epoch().equals(now.epoch())
                        && RegistrationDifference.between(
                                        facts.view(),
                                        facts.registration(),
                                        facts.arrival().endedDeletions())
                                .isEmpty());
    }

    private static Optional<Decision> lostClaim(RegistrationFacts facts) {
        RouteView view = facts.view();
        IdClaim claim = RegistrationDifference.claim(view, facts.registration());
        Optional<Outcome.Refused> lost =
                claim.refusal(() -> view.configuration().settings().isOn(ClusterSetting.STRICT_BROKER_NAMES));
        if (lost.isPresent()) {
            // A successor that has lost its store has a lower state version. It need not wait for a dead owner's lease.
            boolean mayBeSuccessor = lost.get().reason() == Refusal.NEWER_STATE_VERSION;
            return Optional.of(new RefuseClaim(lost.get(), mayBeSuccessor && facts.retries() <= RETRIES_MAX));
        }
        BrokerAddress address = facts.broker().address();
        MasterOrder order = facts.masterOrder();
        if (!facts.broker().id().isMaster() && order.has(address)) {
            return Optional.of(new EndMasterOrder());
        }
        Optional<ReplicaRecord> rival = claim.rivalMaster();
        if (rival.filter(master -> order.precedes(address, master.address())).isPresent()) {
            return Optional.empty();
        }
        boolean isKnownSecond = claim.followsMasterIn(order);
        return staleRepeat(facts, claim)
                .filter(repeat -> !isKnownSecond)
                .or(() -> rival.filter(master -> !master.isFenced() && facts.formerProcess() != FormerProcess.ENDED)
                        .map(master -> new RefuseIfMasterAnswers(
                                claim.refusalInFavourOf(master),
                                order.afterRefusal(master.address(), address),
                                isKnownSecond ? WAIT_MAX : Duration.ZERO)));
    }

    private static Optional<Decision> staleRepeat(RegistrationFacts facts, IdClaim claim) {
        boolean isFirst = facts.repeatedFor().compareTo(SAME_REPEAT) < 0;
        return facts.repeatsItsId()
                ? claim.refusalOfRepeat(facts.nowMillis(), isFirst).map(RefuseRepeat::new)
                : Optional.empty();
    }

    private static Decision ofRegisteredBroker(RegistrationFacts facts) {
        if (facts.isUpdate() || facts.repeatsItsId()) {
            return ofSameProcess(facts);
        }
        DataVersion stored = facts.stored().dataVersion();
        if (facts.arrival().nativeBroker()) {
            // The raftns client stamps all tables of one registration with the time at which that began.
            boolean later =
                    !stored.equals(DataVersion.INITIAL) && facts.version().timestamp() > stored.timestamp();
            return later ? ofNewProcess(facts) : ofSameProcess(facts);
        }
        if (stored.isNewerThan(facts.version())) {
            // Within one process, no part of the version goes back unless the clock does.
            return ofUnknownProcess(facts, RestartCheck.ALWAYS);
        }
        // A wipe must not outlast a restart that the nodes have missed, so it ends where they cannot tell.
        boolean isWiped = facts.view().isWipedMaster(facts.broker().key());
        return ofUnknownProcess(facts, isWiped ? RestartCheck.UNLESS_PROBES_SUCCEEDED : RestartCheck.IF_PROBES_FAILED);
    }

    /** The epoch is new anyway, so a new process matters only if a former master left a wipe, tombstones or topics. */
    private static Decision ofNewBroker(RegistrationFacts facts) {
        BrokerIdentity broker = facts.broker();
        GroupView group = facts.group();
        boolean inherits = group != null
                && broker.id().isMaster()
                && (group.isWiped()
                        || group.tombstoneCount() > 0
                        || group.row().hasFormerTopics()
                        || facts.lacksTopics());
        if (!inherits) {
            return ofSameProcess(facts);
        }
        boolean takesOver = facts.stored() != null || group.replicaByAddress(broker.address()) != null;
        if (takesOver || group.row().masterUnregistered()) {
            return ofNewProcess(facts);
        }
        // The master has expired.
        return facts.arrival().newConnection() ? ofUnknownProcess(facts, RestartCheck.ALWAYS) : ofSameProcess(facts);
    }

    private static Decision ofUnknownProcess(RegistrationFacts facts, RestartCheck check) {
        return switch (facts.formerProcess()) {
            case NOT_ASKED -> new AskAboutFormerProcess(check);
            case MAY_RUN -> ofSameProcess(facts);
            case ENDED -> ofNewProcess(facts);
        };
    }

    /** A new process gets a new epoch. A new master does not keep the wipe, the tombstones or the former topics. */
    private static Decision ofNewProcess(RegistrationFacts facts) {
        if (facts.isDifference()) {
            return refuse(Refusal.BODY_REQUIRED, "a new process must show all its topics");
        }
        boolean master = facts.broker().id().isMaster();
        LogIndex enteredAt = facts.request().enteredAt();
        return write(
                facts,
                master && facts.lacksTopics() ? BrokerProcess.NEW_LACKING_TOPICS : BrokerProcess.NEW,
                master && facts.group().hasTombstoneUpTo(enteredAt)
                        ? enteredAt
                        : facts.arrival().endedDeletions());
    }

    /**
     * A table that one node has delayed must not undo a newer one that came through another. It may be a chunk that the
     * newer one does not cover, so it still adds topics. A broker that sends the same older version again after
     * {@link #WAIT_MAX} is trusted, since the stored version must then be from another process.
     */
    private static Decision ofSameProcess(RegistrationFacts facts) {
        boolean delayed = facts.isOlderTable() && facts.olderFor().compareTo(WAIT_MAX) < 0;
        if (facts.retries() > RETRIES_MAX && (delayed || facts.isUpdate() || facts.isDifference())) {
            // Without a base, a partial table would be stored as the whole one if the broker were removed meanwhile.
            return new Shed("changes of one broker");
        }
        return delayed
                ? writeDifference(facts, additions(facts), BrokerProcess.SAME, LogIndex.NONE)
                : write(facts, BrokerProcess.SAME, facts.arrival().endedDeletions());
    }

    private static Decision write(RegistrationFacts facts, BrokerProcess process, LogIndex endedDeletions) {
        return facts.retries() > RETRIES_MAX
                ? propose(
                        facts,
                        facts.view().withoutIgnoredTopics(withoutLaterDeletions(facts)),
                        null,
                        process,
                        endedDeletions)
                : writeDifference(facts, facts.registration(), process, endedDeletions);
    }

    private static Decision writeDifference(
            RegistrationFacts facts, Registration registration, BrokerProcess process, LogIndex endedDeletions) {
        RegistrationDifference difference = RegistrationDifference.between(
                facts.view(), registration, endedDeletions, facts.request().enteredAt());
        return difference.isEmpty() && !process.isNew()
                ? new Confirm()
                : propose(facts, difference.of(registration), difference.base(), process, endedDeletions);
    }

    private static Decision propose(
            RegistrationFacts facts, Registration written, Base base, BrokerProcess process, LogIndex endedDeletions) {
        BrokerIdentity broker = facts.broker();
        return mayBeOvertaken(facts, process)
                ? refuse(Refusal.OVERTAKEN, broker.key() + " at " + broker.address())
                : new Propose(new RegisterBroker(
                        written, base, true, facts.nowMillis(), process, endedDeletions, facts.sentAfter()));
    }

    /**
     * Whether the registration may be a former process's, because its broker's epoch began after it arrived. A
     * successor does not always get an epoch, so a stock registration that would begin one counts as overtaken after
     * any change.
     */
    private static boolean mayBeOvertaken(RegistrationFacts facts, BrokerProcess process) {
        if (facts.stored() == null || facts.sentAfter() == null) {
            return false;
        }
        long changedAt = process.isNew() && !facts.arrival().nativeBroker()
                ? facts.group().row().revision().value()
                : facts.stored().epoch().index();
        return changedAt > facts.sentAfter().node().value();
    }

    /** Returns the registration with the stored data version, and with only those topics that the state lacks. */
    private static Registration additions(RegistrationFacts facts) {
        BrokerIdentity broker = facts.broker();
        TopicTable table = facts.registration().table();
        List<ReportedTopic> lacking = table.topics().missingFrom(facts.group().topics()).stream()
                .filter(topic -> {
                    Tombstone tombstone = facts.view().tombstone(broker.name(), topic.name());
                    return tombstone == null || !tombstone.covers(broker.id(), table.version());
                })
                .toList();
        return facts.registration()
                .withTable(new TopicTable(facts.stored().dataVersion(), lacking, FilterServers.UNSAID));
    }

    /** Returns the whole registration, except for the topics that were deleted since it reached the leader. */
    private static Registration withoutLaterDeletions(RegistrationFacts facts) {
        TopicTable table = facts.registration().table();
        LogIndex enteredAt = facts.request().enteredAt();
        List<TopicName> deleted = table.topics().stream()
                .map(topic -> facts.view().tombstone(facts.broker().name(), topic.name()))
                .filter(tombstone -> tombstone != null && !tombstone.existedAt(enteredAt))
                .map(Tombstone::topic)
                .toList();
        return facts.registration()
                .withTable(new TopicTable(table.version(), table.topics().without(deleted), table.filterServers()));
    }

    private static Decision refuse(Refusal reason, String detail) {
        return new Reply(new Outcome.Refused(reason, detail));
    }
}

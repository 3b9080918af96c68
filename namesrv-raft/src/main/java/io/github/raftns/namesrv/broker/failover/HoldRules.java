package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.inspect.HeldGroupText;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides when a group is held or routed by its brokers' registrations, and when its stored election applies again.
 * Each rule compares the present facts with the row, so a wrong conclusion ends by itself. Stateless.
 */
final class HoldRules {
    /** The reason of the only hold that ends without an adoption. Release 0.3.0 stored the same words. */
    private static final Pattern OTHER_EPOCH = Pattern.compile("a broker has the epoch \\d+ from another controller");

    private HoldRules() {}

    static String whyHeld(FailoverGroup row) {
        String name = row.name().value();
        return HeldGroupText.why(name, row.status().reason()) + " " + HeldGroupText.advice(name);
    }

    /** Holds a group whose master another controller has elected. */
    static Optional<FailoverChange> hold(GroupFacts facts) {
        return epochOfOtherMaster(facts)
                .map(epoch -> new FailoverChange(
                        EventKind.GROUP_HELD,
                        facts.row()
                                .held(
                                        "a broker has the epoch " + epoch + " from another controller",
                                        facts.nowMillis())));
    }

    /** Only a registered master's epoch counts, since a slave takes on that of any broker it copies topics from. */
    private static Optional<Integer> epochOfOtherMaster(GroupFacts facts) {
        return facts.registeredMaster()
                .map(ReplicaRecord::address)
                .filter(address -> !facts.starts().containsKey(address)
                        && Optional.ofNullable(facts.senders().get(address))
                                .filter(sender ->
                                        sender.name().equals(facts.row().name()))
                                .isPresent())
                .map(facts::epochShownAt)
                .filter(epoch -> epoch > facts.row().roles().masterEpoch());
    }

    /** Undoes {@link #hold} if all replicas are alive and no log has a later epoch, so no other master has run. */
    static Optional<FailoverChange> release(GroupFacts facts) {
        FailoverGroup row = facts.row();
        int epoch = row.roles().masterEpoch();
        boolean needless = OTHER_EPOCH.matcher(row.status().reason()).matches()
                && epochOfOtherMaster(facts).isEmpty()
                && row.replicas().keySet().stream()
                        .allMatch(id -> facts.isAlive(id)
                                && facts.contact(id).orElseThrow().heartbeat().getEpoch() <= epoch);
        if (!needless) {
            return Optional.empty();
        }
        // A broker that has obeyed a notice for another group follows nobody until it gets a still higher epoch.
        return Optional.of(
                facts.epochShown() > epoch && facts.isRunning(facts.master())
                        ? ElectionRules.elect(facts, facts.master(), "its brokers had the epoch of another group")
                        : new FailoverChange(EventKind.GROUP_ADOPTED, row.released("no other master has run")));
    }

    /**
     * Lets routes show the election only while its winner sends heartbeats. The row changes only if the brokers have
     * registered something else, since the routes are otherwise the same.
     */
    static Optional<FailoverChange> routing(GroupFacts facts) {
        FailoverGroup row = facts.row();
        if (row.followsRegistrations()) {
            return facts.isRunning(facts.master())
                    ? Optional.of(
                            new FailoverChange(EventKind.REPLICAS_CHANGED, row.released("it sends heartbeats again")))
                    : Optional.empty();
        }
        return row.routedMaster()
                .filter(master ->
                        facts.isMasterMissing() && !routedAs(facts, master).equals(facts.registeredMaster()))
                .map(master -> new FailoverChange(EventKind.REPLICAS_CHANGED, row.followingRegistrations()));
    }

    private static Optional<ReplicaRecord> routedAs(GroupFacts facts, FailoverGroup.Master master) {
        return facts.registered().stream()
                .filter(replica -> !replica.isFenced() && master.isRegisteredAs(replica))
                .findFirst();
    }
}

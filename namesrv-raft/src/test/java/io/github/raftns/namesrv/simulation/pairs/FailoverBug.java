package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.replication.leadership.Forwarder;
import io.github.raftns.namesrv.simulation.FaultyPorts;
import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.namesrv.simulation.pairs.Finding.Kind;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.UnorderedTopics;
import io.github.raftns.rpc.server.Ending;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * Lists the bugs that the simulation of pairs must find, with at least one for each kind of finding. Each is planted
 * from outside, by changing what the nodes are told or what they store.
 */
@SuppressWarnings("ImmutableEnumChecker") // the tamperings keep nothing
enum FailoverBug {
    /** No close counts, so every failover waits for the heartbeat timeout. */
    ALWAYS_WAITS_FOR_TIMEOUT(
            Kind.NO_SENDS, "1,GROUP_OF_TWO,ALL_IN_SYNC,busy,DIRECT,SLAVE_LAGS,25000,MASTER_KILLED", ignoringCloses()),

    /** The same where the nodes may be some seconds slower than stock anyway. */
    ALWAYS_WAITS_FOR_TIMEOUT_BEHIND_FIREWALL(
            Kind.NO_SENDS, "1,GROUP_OF_TWO,MASTER_ALONE,busy,DROPPED,MASTER_KILLED,0,MASTER_KILLED", ignoringCloses()),

    /** A master that was once replaced is never elected again. */
    NO_SECOND_FAILOVER(
            Kind.NO_SENDS,
            "1,GROUP_OF_TWO,ALL_IN_SYNC,busy,DIRECT,MASTER_RESTARTS,50000,SLAVE_KILLED",
            new Tampering() {
                @Override
                public Proposer proposer(Proposer real) {
                    return FaultyPorts.withTerm(
                            real,
                            (command, term) -> command instanceof ChangeFailoverGroup change
                                            && change.next().roles().masterEpoch() > 2
                                            && change.next().roles().master() == 1
                                    ? CompletableFuture.completedStage(new Outcome.Unknown("lost"))
                                    : real.propose(command, Origin.NONE, term));
                }
            }),

    /** A master's request to drop a slave is changed to one that keeps all replicas. */
    SET_NEVER_SHRINKS(
            Kind.NO_SENDS, "1,GROUP_OF_TWO,ALL_IN_SYNC,busy,DIRECT,SLAVE_KILLED,0,SLAVE_KILLED", new Tampering() {
                @Override
                public FailoverRequest request(ModelBroker sender, FailoverRequest real) {
                    return real.getKind() == FailoverRequest.Kind.CHANGE_SET
                            ? real.toBuilder().clearIds().addIds(1).addIds(2).build()
                            : real;
                }
            }),

    /** All logs look equally long, and the shortest has the best priority. */
    SHORTEST_LOG_WINS(
            Kind.MESSAGES_LOST,
            "1,GROUP_OF_THREE,MASTER_ALONE,busy,DIRECT,SLAVE_LAGS,2500,MASTER_KILLED",
            heartbeats((sender, heartbeat) -> heartbeat.setMaxOffset(1).setPriority(sender.logLength()))),

    /** A slave seems to have its master's whole log, so a master that shuts down hands over at once. */
    HANDOVER_IGNORES_LAG(
            Kind.MESSAGES_LOST,
            "1,GROUP_OF_TWO,MASTER_ALONE,busy,DIRECT,SLAVE_LAGS,2500,MASTER_STOPS",
            heartbeats((sender, heartbeat) ->
                    heartbeat.setMaxOffset(sender.group.brokers.get(0).logLength()))),

    /** A starting replica announces no timeout and confirms nothing, so nobody waits for the others of its group. */
    NO_WAIT_FOR_ABSENT_REPLICA(
            Kind.MESSAGES_LOST,
            "1,GROUP_OF_TWO,ALL_IN_SYNC,busy,DIRECT,DISK_SLOW,50000,EVERYTHING_LOSES_POWER",
            heartbeats((sender, heartbeat) ->
                    sender.hasRole() ? heartbeat : heartbeat.setTimeoutMillis(1).setConfirmOffset(0))),

    /** No slave's log seems to grow, so a master that is cut off is replaced while it takes messages. */
    REPLICATING_MASTER_IS_REPLACED(
            Kind.AVOIDABLE_LOSS,
            "1,GROUP_OF_TWO,ALL_CONNECTED,busy,DROPPED,MASTER_CUT_OFF,2500,MASTER_REFUSED",
            heartbeats((sender, heartbeat) -> heartbeat.setMaxOffset(1))),
    /** Nothing seems confirmed, so a slave that lags is elected. */
    LAGGING_SLAVE_IS_ELECTED(
            Kind.AVOIDABLE_LOSS,
            "1,GROUP_OF_TWO,MASTER_ALONE,busy,DIRECT,SLAVE_LAGS,4000,MASTER_KILLED",
            heartbeats((sender, heartbeat) -> heartbeat.setConfirmOffset(0))),
    /** The same for a master that has lost the end of its log. */
    SHORTENED_MASTER_IS_ELECTED(
            Kind.AVOIDABLE_LOSS,
            "1,GROUP_OF_TWO,ALL_IN_SYNC,idle,DIRECT,SLAVE_KILLED,400,MASTER_LOSES_END_OF_LOG",
            heartbeats((sender, heartbeat) -> heartbeat.setConfirmOffset(0))),
    /** The first master's log looks a little shorter when it asks for a role. */
    RETURNING_MASTER_LOSES_TIE(
            Kind.METADATA_LOST,
            "1,GROUP_OF_TWO,ALL_IN_SYNC,idle,DIRECT,SLAVE_LAGS,0,EVERYTHING_REBOOTS",
            heartbeats((sender, heartbeat) ->
                    sender.hasRole() || sender.id != 1 ? heartbeat : heartbeat.setMaxOffset(sender.logLength() - 1L))),

    /** A restarted master is told that it still has its role. */
    RESTARTED_MASTER_KEEPS_ITS_EPOCH(
            Kind.EPOCH_GIVEN_TWICE,
            "1,GROUP_OF_TWO,ALL_IN_SYNC,busy,DIRECT,SLAVE_KILLED,4000,MASTER_RESTARTS",
            new Tampering() {
                @Override
                public FailoverReply reply(ModelBroker sender, FailoverRequest request, FailoverReply real) {
                    return request.getKind() == FailoverRequest.Kind.REGISTER && sender.logLength() > 0
                            ? real.toBuilder()
                                    .setGroups(
                                            0,
                                            real.getGroups(0).toBuilder()
                                                    .setMasterId(1)
                                                    .setMasterEpoch(1))
                                    .build()
                            : real;
                }
            }),

    /** A master times out between two of its heartbeats. */
    TIMEOUT_TOO_SHORT(
            Kind.LIVE_MASTER_DEPOSED,
            "1,GROUP_OF_TWO,ALL_IN_SYNC,idle,DROPPED,SLAVE_LAGS,0,SLAVE_LAGS",
            heartbeats((sender, heartbeat) ->
                    sender.hasAllSlavesInSync() && sender.group.isIdle ? heartbeat.setTimeoutMillis(100) : heartbeat)),

    /** The leader believes its own refused probe, whatever the other nodes reply. */
    REFUSAL_OVERRULES_MEMBERS(
            Kind.HEARD_BROKER_DROPPED,
            "3,PLAIN_PAIR,MASTER_ALONE,busy,DIRECT,MASTER_HANGS,750,MASTER_REJECTED_AT_ONE_NODE",
            new Tampering() {
                @Override
                public Forwarder forwarder(Forwarder real) {
                    return new FaultyPorts.NobodyIsBelieved(real);
                }
            }),

    /** Each fence hides its broker, also a hung master that is still connected. */
    FENCE_HIDES_CONNECTED_BROKER(
            Kind.HEARD_BROKER_DROPPED,
            "3,PLAIN_PAIR,ALL_IN_SYNC,busy,DIRECT,MASTER_HANGS,8000,MASTER_REJECTED_AT_ONE_NODE",
            commands(command -> command instanceof FenceBroker fence
                    ? new FenceBroker(
                            fence.broker(),
                            fence.epoch(),
                            fence.term(),
                            FenceCause.SEEMS_GONE,
                            fence.leaderTimeMillis(),
                            fence.expectedVersion())
                    : command)),

    /** No fence is stored, so a close that does not count leaves a dead broker in the routes for its lease. */
    UNCOUNTED_CLOSE_MEANS_NOTHING(
            Kind.DEAD_BROKER_ROUTED,
            "1,PLAIN_PAIR,MASTER_ALONE,busy,DROPPED,NODE_PAUSES,8000,MASTER_KILLED",
            commands(command -> command instanceof FenceBroker ? new CompareState() : command)),

    /** In place of each unfence, all topics are named as unordered, since no other route would show the fence. */
    FENCE_IS_NEVER_LIFTED(
            Kind.LIVE_BROKER_NOT_ROUTED,
            "1,PLAIN_PAIR,MASTER_ALONE,busy,DIRECT,MASTER_HANGS,0,SLAVE_LAGS",
            commands(command -> command instanceof UnfenceBroker
                    ? new PutKv(new KvKey(UnorderedTopics.NAMESPACE, "*"), new KvValue(""))
                    : command));

    /** The kind of finding that it must cause. */
    final Kind kind;

    /** A case without its round. Some of its rounds show the bug. */
    final String events;

    final Tampering tampering;

    FailoverBug(Kind kind, String events, Tampering tampering) {
        this.kind = kind;
        this.events = events;
        this.tampering = tampering;
    }

    private static Tampering ignoringCloses() {
        return new Tampering() {
            @Override
            public Ending ending(Ending real) {
                return new Ending(false);
            }
        };
    }

    private static Tampering heartbeats(
            BiFunction<ModelBroker, FailoverHeartbeat.Builder, FailoverHeartbeat.Builder> change) {
        return new Tampering() {
            @Override
            public FailoverHeartbeat heartbeat(ModelBroker sender, FailoverHeartbeat real) {
                return change.apply(sender, real.toBuilder()).build();
            }
        };
    }

    private static Tampering commands(UnaryOperator<Command> change) {
        return new Tampering() {
            @Override
            public Command read(Command command, Term term, RouteView before) {
                return change.apply(command);
            }
        };
    }
}

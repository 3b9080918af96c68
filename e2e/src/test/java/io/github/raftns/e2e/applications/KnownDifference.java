package io.github.raftns.e2e.applications;

import static io.github.raftns.e2e.applications.Figure.AFFECTED_BROKER_DELAY;
import static io.github.raftns.e2e.applications.Figure.FAILED;
import static io.github.raftns.e2e.applications.Figure.HEALTHY_BROKER_DELAY;
import static io.github.raftns.e2e.applications.Figure.LAST_FAILED_SEND;
import static io.github.raftns.e2e.applications.Figure.LATE;
import static io.github.raftns.e2e.applications.Figure.LOST;
import static io.github.raftns.e2e.applications.Figure.MOVED_KEYS;
import static io.github.raftns.e2e.applications.Figure.REORDERED;
import static io.github.raftns.e2e.applications.Figure.REPEATED;
import static io.github.raftns.e2e.applications.Figure.SLOW;

import java.util.EnumSet;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Lists by how much a side with raftns may exceed stock. Whatever no row allows fails the comparison, and so does a
 * larger difference. Where several rows apply, the largest counts. A cell has at most one message a second, except for
 * the fast sends of a free producer.
 */
enum KnownDifference {
    // In these rows raftns is worse. docs/performance.md says so.

    /** A fence moves the hung broker's two keys if an operator has named their topic as unordered. */
    KEYS_OF_AN_UNORDERED_TOPIC(
            at -> at.event().isPause()
                    && at.workload() == Workload.KEYED_UNORDERED
                    && at.side().server() == Side.Server.RAFTNS,
            Map.of(MOVED_KEYS, 2, REORDERED, 12)),

    /**
     * A killed broker stays routed until a probe is refused. A client that polls just then keeps it until its next poll.
     * A proxy does that at the first send after a while.
     */
    POLL_JUST_AFTER_A_KILL(
            at -> at.event() == Event.KILL
                    && at.workload().sendsByKey()
                    && (at.cell().client() == Client.GRPC || Timeline.pollsJustAfterTheEvent()),
            Map.of(FAILED, 15, LAST_FAILED_SEND, 30)),

    // In these rows chance decides which side is worse.

    /** The sides have different phases, so a few sends fall on the other side of an event, a timer or a limit. */
    PHASES(
            at -> true,
            Map.of(
                    FAILED,
                    2,
                    SLOW,
                    2,
                    REPEATED,
                    2,
                    LATE,
                    3,
                    HEALTHY_BROKER_DELAY,
                    10,
                    AFFECTED_BROKER_DELAY,
                    10,
                    LAST_FAILED_SEND,
                    10)),

    /** The same holds for losses and for the order, but only where stock has that fault too. */
    PHASES_OF_A_SHARED_FAULT(at -> at.underStock() > 0, Map.of(LOST, 2, REORDERED, 2)),

    /** The sends that reach a hung broker before the agent avoids it are slow behind a proxy, which repeats them. */
    FAST_SENDS(Case::hasFastSends, Map.of(SLOW, 5, REPEATED, 5)),

    /** A producer that starts in a hang picks its first queue at random, before the agent can know that a broker is sick. */
    FIRST_SEND_IN_A_HANG(at -> at.workload() == Workload.FREE_STARTING, Map.of(LAST_FAILED_SEND, 16)),

    /** Stock finds an expired broker up to 5 s later. Until then, each send to it fails only after its timeout. */
    SCAN_FOR_EXPIRED_BROKERS(
            at -> at.event() == Event.PAUSE_PAST_LEASE && at.workload().sendsByKey(), Map.of(FAILED, 10)),

    /** A broker checks a transaction again if it has not yet stored the result of the last check. */
    TRANSACTION_CHECKED_TWICE(at -> at.workload() == Workload.TRANSACTIONAL, Map.of(REPEATED, 12)),

    /** A queue that changes hands is read again from its stored offset, which may be before all that was waiting. */
    QUEUE_CHANGES_HANDS(
            at -> at.event().changesReadableQueues() && !at.workload().hasOrderedTopic(),
            Map.of(REPEATED, 12, REORDERED, 12)),

    /** A lite topic that moves to another broker is read there only after the consumer's next sync, within 30 s. */
    LITE_TOPIC_MOVES(
            at -> at.workload() == Workload.LITE_TOPICS && at.event() != Event.PAUSE,
            Map.of(HEALTHY_BROKER_DELAY, 30, AFFECTED_BROKER_DELAY, 30, LATE, 15)),

    /**
     * A resumed broker may read a default consumer's heartbeat after the close of its connection, or the close last. It
     * then lists that consumer twice for two minutes, or not at all until its next heartbeat and rebalance.
     * One that is listed twice also leaves queues of the healthy broker unread.
     */
    CONSUMER_LISTED_WRONGLY(
            at -> at.closesConnectionsInAPause() && at.cell().client() != Client.GRPC && !at.isBroadcasting(),
            Map.of(AFFECTED_BROKER_DELAY, 140, HEALTHY_BROKER_DELAY, 140, LATE, 25, REPEATED, 12)),

    /** A broadcasting consumer needs no list, but a broker that has dropped it refuses its pulls until its heartbeat. */
    BROADCASTING_CONSUMER_DROPPED(
            at -> at.closesConnectionsInAPause() && at.isBroadcasting(), Map.of(AFFECTED_BROKER_DELAY, 30, LATE, 12)),

    /**
     * A default client closes its connection to a paused broker whenever a request times out. A send that waits on it is
     * then repeated at the other broker, and is slow. A send that has opened the connection itself fails after 3 s, and
     * the next may do the same. The client's random first queue decides which of the two goes on. A pause has time
     * for nine such sends.
     */
    SEND_ENDED_BY_A_CLOSE(
            at -> at.closesConnectionsInAPause()
                    && at.cell().client() != Client.GRPC
                    && at.workload().hasProducer()
                    && !at.workload().sendsByKey()
                    && !at.hasAgent(),
            Map.of(FAILED, 9, SLOW, 9, REPEATED, 9, LAST_FAILED_SEND, 25)),

    /**
     * A send that has waited for the paused broker may be retried at the healthy one with no time left, and its timeout
     * closes that connection too. That broker then checks no transactions until the producer's next heartbeat.
     */
    RETRY_CLOSES_THE_HEALTHY_CONNECTION(
            at -> at.closesConnectionsInAPause() && at.workload() == Workload.TRANSACTIONAL && !at.hasAgent(),
            Map.of(HEALTHY_BROKER_DELAY, 30, LATE, 12)),

    /**
     * A broker may pop a message just before its pause or soon after it, for a request that the proxy has given up. The
     * message then stays invisible for a minute.
     */
    POPPED_AS_THE_BROKER_PAUSES(Case::sendsWithoutKeysThroughAProxyInAPause, Map.of(AFFECTED_BROKER_DELAY, 65)),

    /** A proxy picks a queue for each of a send's three attempts, and by chance all may be on the paused broker. */
    ALL_ATTEMPTS_AT_THE_PAUSED_BROKER(
            at -> at.sendsWithoutKeysThroughAProxyInAPause() && !at.hasAgent(), Map.of(LAST_FAILED_SEND, 25)),

    /**
     * A killed broker may return just between the lookups of two sides, and a default consumer may miss the heartbeat
     * that follows its lookup. Without the agent, either makes it wait for its next poll or heartbeat, in 30 s.
     */
    RETURNED_BROKER_MISSED(
            at -> at.event() == Event.KILL && at.cell().client() != Client.GRPC && !at.hasAgent(),
            Map.of(AFFECTED_BROKER_DELAY, 35, LATE, 15)),

    /** Default consumers that ask for a returned broker's queues too early wait for their next rebalance or lock, in 20 s. */
    REBALANCE_TOO_EARLY(
            at -> at.part().hasDefaults()
                    && at.event().changesReadableQueues()
                    && at.cell().client() != Client.GRPC,
            Map.of(HEALTHY_BROKER_DELAY, 25, AFFECTED_BROKER_DELAY, 25, LATE, 12));

    /** These rows allow almost any value that a run can see, so {@link Trials} counts how often they are needed. */
    static final EnumSet<KnownDifference> RACES = EnumSet.of(
            CONSUMER_LISTED_WRONGLY,
            BROADCASTING_CONSUMER_DROPPED,
            SEND_ENDED_BY_A_CLOSE,
            RETRY_CLOSES_THE_HEALTHY_CONNECTION,
            POPPED_AS_THE_BROKER_PAUSES,
            ALL_ATTEMPTS_AT_THE_PAUSED_BROKER,
            RETURNED_BROKER_MISSED);

    /** Describes what is compared. */
    record Case(Part part, Cell cell, Side side, long underStock) {
        Event event() {
            return part.event();
        }

        Workload workload() {
            return cell.workload();
        }

        boolean hasAgent() {
            return side.agent() != Side.Agent.NONE;
        }

        /** In a pause with defaults, {@link Applications} gives transactions a broadcasting consumer too. */
        boolean isBroadcasting() {
            return workload() == Workload.BROADCASTING || workload() == Workload.TRANSACTIONAL;
        }

        boolean closesConnectionsInAPause() {
            return part.hasDefaults() && event().isPause() && cell.client().closesAfterTimeout();
        }

        boolean sendsWithoutKeysThroughAProxyInAPause() {
            return event() == Event.PAUSE && cell.client() == Client.GRPC && workload() == Workload.FREE;
        }

        boolean hasFastSends() {
            return Judgement.boundsFailedSends(event(), cell, side.agent());
        }
    }

    private final Predicate<Case> applies;
    private final Map<Figure, Integer> sizes;

    KnownDifference(Predicate<Case> applies, Map<Figure, Integer> sizes) {
        this.applies = applies;
        this.sizes = sizes;
    }

    boolean appliesTo(Case compared) {
        return applies.test(compared);
    }

    /** Returns by how much this row lets that figure exceed stock's. */
    int size(Figure figure, Case compared) {
        return appliesTo(compared) ? sizes.getOrDefault(figure, 0) : 0;
    }
}

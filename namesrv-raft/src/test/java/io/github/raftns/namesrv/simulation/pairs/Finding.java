package io.github.raftns.namesrv.simulation.pairs;

import java.util.Set;

/**
 * Reports that raftns did worse than stock, or broke a promise.
 *
 * @param subject the broker name
 * @param raftns the milliseconds or the count under raftns
 * @param stock the same under stock, or 0 for a promise
 * @param withoutQuorumMillis the part of raftns's time in which no node could commit without delay
 */
record Finding(
        Kind kind, String subject, long raftns, long stock, long withoutQuorumMillis, Set<Circumstance> circumstances) {
    enum Kind {
        /** The longest time in which a broker name acknowledged no send of a producer that polls without delay. */
        NO_SENDS(2_000),
        /** The longest time for which the routes showed a broker whose process had ended. */
        DEAD_BROKER_ROUTED(500),
        /** The longest time for which the routes lacked a working broker, or showed it as read-only. */
        LIVE_BROKER_NOT_ROUTED(2_000),
        /** The acknowledged messages that the last master lacks. A master takes one each second. */
        MESSAGES_LOST(10),
        /** The same messages, if an election lost them although the nodes had heard of the danger. */
        AVOIDABLE_LOSS(0),
        /** The seconds of changes to consumer offsets and topics that the last master lacks. */
        METADATA_LOST(15),

        /** Two processes were masters in one epoch. */
        EPOCH_GIVEN_TWICE(0),
        /** A master lost its role while it worked and could reach a running node. */
        LIVE_MASTER_DEPOSED(0),
        /** A broker left the routes although a node heard it. */
        HEARD_BROKER_DROPPED(0);

        /** By this much raftns may be worse. For a loss, it applies only if stock has such a loss too. */
        private final long margin;

        Kind(long margin) {
            this.margin = margin;
        }

        long marginAt(long stock) {
            return stock == 0 && (this == MESSAGES_LOST || this == METADATA_LOST) ? 0 : margin;
        }
    }

    static Finding ofPromise(Kind kind, BrokerHost host, Set<Circumstance> circumstances) {
        return new Finding(kind, host.broker.group.name.value(), 1, 0, 0, circumstances);
    }

    /** Returns by how much raftns was worse than the margin allows. */
    long excess() {
        return raftns - stock - kind.marginAt(stock);
    }
}

package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.wire.BrokerRow;

/** Puts a broker's fence into words, for {@code ns} and the console. */
public final class FenceText {
    private FenceText() {}

    /** Returns why the broker is fenced, and for a master for which topics that closes it. */
    public static String of(BrokerRow broker) {
        return broker.getFenceReason() + (broker.hasClosedTopics() ? "; " + closedTopics(broker) : "");
    }

    private static String closedTopics(BrokerRow broker) {
        int closed = broker.getClosedTopics();
        if (closed == 0) {
            return "the fence closes it for no topic, so sends to it fail";
        }
        int unnamed = closed - broker.getClosedTopicNamesCount();
        return "the fence closes it for "
                + (closed == broker.getTopics()
                        ? "all its topics"
                        : closed + " of its " + broker.getTopics() + " topics: "
                                + String.join(", ", broker.getClosedTopicNamesList())
                                + (unnamed == 0 ? "" : " and " + unnamed + " more"));
    }
}

package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.Epoch;
import java.util.Objects;

/**
 * Holds the values of the native ext-fields ({@link ExtensionFields}) of one request. A request ignores the fields that
 * do not apply to it.
 *
 * @param freshness how fresh a read must be
 * @param tag the tag of the client's cached route; null when it has none
 * @param epoch the registration that the request refers to; null when it names none
 * @param cluster the id of the intended cluster; null when it names none
 * @param topics how many topics the broker holds; null when it does not say
 * @param timestamp of the data version of the registration that the broker closes; null when it does not say
 * @param agent the version of the Java agent that sends the request; null for any other sender
 * @param brokers what that agent reports; null when it reports nothing
 * @param proxy the mode of RocketMQ's proxy in which that agent runs; null in any other program
 * @param parts the active parts of that agent; null when it does not say
 */
public record Extensions(
        ReadFreshness freshness,
        String tag,
        Epoch epoch,
        String cluster,
        Long topics,
        Long timestamp,
        String agent,
        BrokerUse brokers,
        String proxy,
        String parts) {
    /** The extensions of a request that has only the field {@code raftns}. */
    public static final Extensions PLAIN = new Extensions(ReadFreshness.LOCAL, null, null, null);

    public Extensions {
        Objects.requireNonNull(freshness, "freshness");
    }

    /** Extensions of an application that reports no brokers. */
    public Extensions(
            ReadFreshness freshness,
            String tag,
            Epoch epoch,
            String cluster,
            Long topics,
            Long timestamp,
            String agent) {
        this(freshness, tag, epoch, cluster, topics, timestamp, agent, null, null, null);
    }

    /** Extensions of a sender other than the Java agent. */
    public Extensions(ReadFreshness freshness, String tag, Epoch epoch, String cluster, Long topics, Long timestamp) {
        this(freshness, tag, epoch, cluster, topics, timestamp, null);
    }

    /** Extensions that say nothing about a broker's table. */
    public Extensions(ReadFreshness freshness, String tag, Epoch epoch, String cluster) {
        this(freshness, tag, epoch, cluster, null, null);
    }
}

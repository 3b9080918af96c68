package io.github.raftns.e2e.sidebyside;

import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.Set;
import org.awaitility.Awaitility;

/** Sends requests to a stock NameServer, allowing for requests that it ignores or applies asynchronously. */
final class StockTarget extends Target {
    /** Codes of 5.x; 4.9.7 does not answer what it does not know. */
    private static final Set<Integer> SINCE_5 = Set.of(Codes.REGISTER_TOPIC, Codes.MEMBER_GROUP, Codes.HEARTBEAT);

    private static final Duration UNREGISTER_TIMEOUT = Duration.ofSeconds(20);
    private static final Ask SENTINEL = Ask.of(Codes.REGISTER_BROKER)
            .by("sentinel")
            .with("clusterName", "sentinel")
            .with("brokerName", "sentinel")
            .with("brokerAddr", "127.9.9.9:1")
            .with("brokerId", "0");

    private final RocketmqVersion version;

    StockTarget(RocketmqVersion version, HostPort address) {
        super(address);
        this.version = version;
    }

    /** An answer where none is reckoned with is noticed all the same, and so is none where one is. */
    @Override
    Answer answer(Line line, Ask ask) {
        boolean unknown = version == RocketmqVersion.V4_9_7
                && (SINCE_5.contains(ask.code()) || !Codes.STOCK.contains(ask.code()));
        return line.ask(ask, !unknown && !ask.oneway(), BEHIND);
    }

    @Override
    Answer ask(Ask ask) {
        Answer answer = super.ask(ask);
        if (ask.code() == Codes.UNREGISTER_BROKER && version != RocketmqVersion.V4_9_7) {
            awaitUnregistrations();
        }
        return answer;
    }

    /**
     * 5.x queues unregistrations and one thread takes them out in their order: when one that is said now has had its effect,
     * so have those before it. A batch that fails at a malformed unregistration may take ours with it, so it is said until it
     * is heard.
     */
    private void awaitUnregistrations() {
        super.ask(SENTINEL);
        Ask unregister = SENTINEL.to(Codes.UNREGISTER_BROKER);
        Ask memberGroup =
                Ask.of(Codes.MEMBER_GROUP).with("clusterName", "sentinel").with("brokerName", "sentinel");
        Awaitility.await()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(UNREGISTER_TIMEOUT)
                .until(() -> {
                    super.ask(unregister);
                    return super.ask(memberGroup).body().contains("\"brokerAddrs\":{}");
                });
    }
}

package io.github.raftns.namesrv.server.handler;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static io.github.raftns.namesrv.testing.RetainedSize.longestName;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.RetainedSize;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.BrokerUse;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the heap that waiting requests really take with the limits of admission. */
class WaitingRequestMemoryTest {
    /** The least that the limits give to reads, and to admin writes. */
    private static final long LIMIT_BYTES = 2 << 20;

    private final TestNode node = new TestNode(new AdmissionLimits(4_096, LIMIT_BYTES, 1_000, 1, 1, 1_000));

    @Test
    void readsWithTheLongestHeaderFieldsStayWithinTheirLimit() {
        node.barrier.pause();

        assertThat(growthUntilBusy(i -> node.ask(
                        new LookupRouteRequest(new TopicName(longestName(i)), true, longestName(i)),
                        longestExtensions(ReadFreshness.linearizable(Duration.ofSeconds(5))))))
                .isBetween(LIMIT_BYTES / 2, LIMIT_BYTES);
    }

    @Test
    void writesWithTheLongestHeaderFieldsStayWithinTheirLimit() {
        node.ask(new PutKvRequest(longestKey(), new KvValue("v")));
        node.log.pause();

        assertThat(growthUntilBusy(
                        i -> node.ask(new DeleteKvRequest(longestKey()), longestExtensions(ReadFreshness.LOCAL))))
                .isBetween(LIMIT_BYTES / 2, LIMIT_BYTES);
    }

    @Test
    void topicsForBrokersWithTheLongestNamesStayWithinTheLimitOfWrites() {
        node.register(broker(longestName(0)).at("127.0.0.1:1").ha("127.0.0.1:2").with("t"));
        node.log.pause();

        assertThat(growthUntilBusy(i -> node.ask(new RegisterTopicRequest(
                        new TopicName("t" + i),
                        IntStream.range(0, 100)
                                .mapToObj(name ->
                                        new RouteQueues(new BrokerName(longestName(name)), 4, 4, new Permission(6), 0))
                                .toList()))))
                .isBetween(LIMIT_BYTES / 2, LIMIT_BYTES);
    }

    /** Short names pack into fewer bytes than the arrays of their chunks take. */
    @Test
    void registrationsOfShortTopicNamesStayWithinTheirLimit() {
        String[] topics = IntStream.range(0, 200).mapToObj(Integer::toString).toArray(String[]::new);
        List<Registration> waiting = new ArrayList<>();
        node.log.pause();

        for (int i = 0; ; i++) {
            Brokers broker = broker("b" + i).with(topics);
            if (node.register(broker).isAnswered()) {
                break;
            }
            waiting.add(broker.registration());
        }

        assertThat(RetainedSize.of(waiting)).isBetween(LIMIT_BYTES / 2, LIMIT_BYTES);
    }

    private long growthUntilBusy(IntFunction<RecordedCall> request) {
        long before = RetainedSize.of(node);
        RecordedCall call = request.apply(0);
        for (int i = 1; !call.isAnswered(); i++) {
            call = request.apply(i);
        }
        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        return RetainedSize.of(node) - before;
    }

    private static KvKey longestKey() {
        return new KvKey(new KvNamespace(longestName("namespace")), longestName("key"));
    }

    private static Extensions longestExtensions(ReadFreshness freshness) {
        return new Extensions(
                freshness,
                longestName("tag"),
                null,
                null,
                null,
                null,
                longestName("agent"),
                new BrokerUse(longestName("used"), longestName("avoided")),
                longestName("proxy"),
                longestName("parts"));
    }
}

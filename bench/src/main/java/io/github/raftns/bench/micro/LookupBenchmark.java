package io.github.raftns.bench.micro;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.ReplyBatch;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.model.TopicName;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures getting the reply bytes of a lookup, in both JSON dialects, for a topic on several brokers. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class LookupBenchmark {
    private static final int TOPICS = 1_000;
    private static final String PREFIX = "orders";
    private static final int VERSION = 493;

    @Param({"1", "4", "16"})
    private int brokers;

    @Param({"false", "true"})
    private boolean standardJson;

    private RouteView view;
    private List<TopicName> topics;
    private RequestHeader asked;
    private int next;
    private final ReplyBatch replies = new ReplyBatch();

    @Setup
    public void register() {
        AppliedState state = new AppliedState();
        for (int i = 0; i < brokers; i++) {
            state.apply(BrokerTable.of(i, PREFIX, TOPICS).said());
        }
        view = state.view();
        topics = IntStream.range(0, TOPICS)
                .mapToObj(i -> new TopicName(BrokerTable.topic(PREFIX, i)))
                .toList();
        asked = new RequestHeader(RequestCode.LOOKUP_ROUTE, VERSION, 1, false, HeaderForm.JSON, null);
    }

    @Benchmark
    public boolean answer() {
        next = next + 1 == TOPICS ? 0 : next + 1;
        replies.add(asked, view.route(topics.get(next), standardJson, null).orElseThrow());
        return replies.take(PooledByteBufAllocator.DEFAULT).release();
    }
}

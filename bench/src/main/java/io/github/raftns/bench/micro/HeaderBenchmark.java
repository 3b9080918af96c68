package io.github.raftns.bench.micro;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.ReplyBatch;
import io.github.raftns.rpc.codec.RequestDecoder;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.model.EncodedBody;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures decoding the header of a lookup, and encoding a response without a body. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class HeaderBenchmark {
    @Param
    private HeaderForm form;

    private ReceivedFrame received;
    private RequestHeader asked;
    private final ReplyBatch replies = new ReplyBatch();

    @Setup
    public void receive() {
        received = new ReceivedFrame(form, BrokerTable.lookup("orders-000017"));
        Frame frame = received.parse();
        asked = RequestDecoder.header(frame.header());
        frame.release();
    }

    @Benchmark
    public Request decode() {
        Frame frame = received.parse();
        Request request = RequestDecoder.request(frame);
        frame.release();
        return request;
    }

    @Benchmark
    public boolean encode() {
        replies.add(asked, EncodedBody.EMPTY);
        return replies.take(PooledByteBufAllocator.DEFAULT).release();
    }
}

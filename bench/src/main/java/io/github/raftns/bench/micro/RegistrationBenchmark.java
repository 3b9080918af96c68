package io.github.raftns.bench.micro;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.BodyLimits;
import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.codec.RequestDecoder;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicTable;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures what a registration costs before anything is proposed: recognising a repeat, parsing the table, and finding
 * the one topic that has changed.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class RegistrationBenchmark {
    private static final int VERSION = 493;

    @Param({"1", "1000", "10000", "60000"})
    private int topics;

    private final RegistrationBodyDecoder decoder = new RegistrationBodyDecoder(BodyLimits.defaults());
    private Frame frame;
    private RegisterBrokerRequest request;
    private ByteBuffer body; // on the heap, as a worker gets it
    private ByteBuffer bodyWithSpace;
    private int checksumWithSpace;
    private RouteView view;
    private Registration changed;

    @Setup
    public void receive() throws BodyException {
        BrokerTable known = BrokerTable.of(0, "orders", topics);
        AppliedState state = new AppliedState();
        state.apply(known.said());
        view = state.view();
        changed = known.changed().said();
        body = ByteBuffer.wrap(known.changed().registration().body().toByteArray());
        bodyWithSpace = ByteBuffer.allocate(body.remaining() + 1)
                .put((byte) ' ')
                .put(body.duplicate())
                .flip();
        CRC32 checksum = new CRC32();
        checksum.update(bodyWithSpace.duplicate());
        checksumWithSpace = (int) checksum.getValue() & Integer.MAX_VALUE;
        frame = new ReceivedFrame(HeaderForm.JSON, known.changed().registration()).parse();
        request = (RegisterBrokerRequest) RequestDecoder.request(frame);
    }

    @TearDown
    public void release() {
        frame.release();
    }

    @Benchmark
    public RegistrationFingerprint recognise() {
        return RegistrationFingerprint.of(request, VERSION);
    }

    @Benchmark
    public TopicTable parse() throws BodyException {
        return decoder.decode(body.duplicate(), false, VERSION, request.bodyCrc32());
    }

    /** A space before the body makes the decoder leave it to its general parser. */
    @Benchmark
    public TopicTable parseWithJackson() throws BodyException {
        return decoder.decode(bodyWithSpace.duplicate(), false, VERSION, checksumWithSpace);
    }

    @Benchmark
    public RegistrationDifference difference() {
        return RegistrationDifference.between(view, changed);
    }
}

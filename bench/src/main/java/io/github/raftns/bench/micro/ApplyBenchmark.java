package io.github.raftns.bench.micro;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.namesrv.state.view.RouteView;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Measures applying one changed topic of a large table to the state, with its digest, and to the route view. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class ApplyBenchmark {
    @Param({"1000", "200000"})
    private int topics;

    private AppliedState state;
    private BrokerTable changing;

    @Setup
    public void register() {
        state = new AppliedState();
        state.apply(BrokerTable.of(0, "orders", topics).said());
        changing = BrokerTable.of(0, "orders", 1);
    }

    @Benchmark
    public RouteView changeOneTopic() {
        changing = changing.changed();
        state.apply(changing.said());
        return state.view();
    }
}

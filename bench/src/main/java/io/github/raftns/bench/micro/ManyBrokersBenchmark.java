package io.github.raftns.bench.micro;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/** Measures the state machine and the view with 300 broker names: adding a broker's table, and looking up a topic. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class ManyBrokersBenchmark {
    private static final int BROKERS = 300;
    private static final int LOOKUPS = 1_000;

    @Param("10000")
    private int topics;

    @Param({"true", "false"})
    private boolean shared;

    private List<Registration> registrations;

    /** Holds a view with all brokers, and the topics to look up in it. */
    @State(Scope.Thread)
    public static class LookupState {
        @Param({"true", "false"})
        private boolean known;

        private AppliedState state;
        private List<TopicName> names;

        @Setup
        public void register(ManyBrokersBenchmark brokers) {
            state = brokers.applyAll();
            names = IntStream.range(0, LOOKUPS)
                    .mapToObj(
                            i -> BrokerTable.topic(known ? brokers.prefix(i % BROKERS) : "unknown", i % brokers.topics))
                    .map(TopicName::new)
                    .toList();
        }

        private void askAll(RouteView view, Blackhole answers) {
            names.forEach(name -> answers.consume(view.route(name, true, null)));
        }
    }

    /** Holds a copy of that view in which nothing has been looked up yet. */
    @State(Scope.Thread)
    public static class NewView {
        private RouteView view;

        @Setup(Level.Invocation)
        public void rebuild(LookupState lookups) {
            RouteView full = lookups.state.view();
            RouteViewHolder holder = new RouteViewHolder();
            holder.reset(full.at(), full::forEachRow);
            view = holder.view();
        }
    }

    @Setup
    public void parse() {
        registrations = IntStream.range(0, BROKERS)
                .mapToObj(
                        broker -> BrokerTable.of(broker, prefix(broker), topics).said())
                .toList();
    }

    private String prefix(int broker) {
        return shared ? "topic" : "topic-of-" + broker;
    }

    private AppliedState applyAll() {
        AppliedState state = new AppliedState();
        registrations.forEach(state::apply);
        return state;
    }

    /** Applies and publishes the table of a new broker; the mean over the first to the last broker. */
    @Benchmark
    @OperationsPerInvocation(BROKERS)
    public RouteView newBroker() {
        return applyAll().view();
    }

    @Benchmark
    @OperationsPerInvocation(LOOKUPS)
    public void firstLookup(LookupState lookups, NewView fresh, Blackhole answers) {
        lookups.askAll(fresh.view, answers);
    }

    @Benchmark
    @OperationsPerInvocation(LOOKUPS)
    public void cachedLookup(LookupState lookups, Blackhole answers) {
        lookups.askAll(lookups.state.view(), answers);
    }
}

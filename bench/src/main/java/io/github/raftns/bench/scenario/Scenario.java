package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import java.util.List;

/** One row of the comparison. */
public interface Scenario {
    /** As tables call it. */
    String name();

    /** What must hold. */
    List<Bound> bounds();

    /** Gets ready on that server, which holds the tables of {@link BrokerFleet}. */
    Trial on(Server server) throws InterruptedException;

    /** A scenario that goes on at one server, to be measured repeatedly, in turn with other servers. */
    interface Trial extends AutoCloseable {
        void warmUp(Pace pace) throws InterruptedException;

        Figures measure(Pace pace) throws InterruptedException;

        @Override
        void close();
    }

    /** A trial for which nothing needs to be warm, and that holds nothing. */
    @FunctionalInterface
    interface ColdTrial extends Trial {
        @Override
        default void warmUp(Pace pace) {
            // the first measurement is as good as any
        }

        @Override
        default void close() {
            // holds nothing
        }
    }
}

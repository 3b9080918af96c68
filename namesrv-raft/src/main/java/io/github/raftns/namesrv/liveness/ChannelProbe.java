package io.github.raftns.namesrv.liveness;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Port: asks whoever is at the other end of one connection of this node whether it lives. Any thread; never blocks. */
@FunctionalInterface
public interface ChannelProbe {
    /** What came of a question. */
    enum Result {
        /** It answered, whatever it said. */
        ANSWERED,
        /** It was asked and said nothing in time. */
        SILENT,
        /** It could not be asked: says nothing of it. */
        UNKNOWN
    }

    /** Asks once; never completes exceptionally. A broker of stock logs a line for each question. */
    CompletionStage<Result> ask(Duration timeout);
}

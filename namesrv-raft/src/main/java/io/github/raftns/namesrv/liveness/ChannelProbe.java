package io.github.raftns.namesrv.liveness;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Probes a broker over a connection that the broker opened to this node. Any thread; never blocks. */
@FunctionalInterface
public interface ChannelProbe {
    /** The result of one probe. */
    enum Result {
        /** The broker answered; the content does not matter. */
        ANSWERED,
        /** The probe was sent and timed out. */
        SILENT,
        /** The probe could not be sent, or this node lagged. Says nothing about the broker. */
        UNKNOWN
    }

    /** Sends one probe; never completes exceptionally. A stock broker logs a line for each. */
    CompletionStage<Result> ask(Duration timeout);
}

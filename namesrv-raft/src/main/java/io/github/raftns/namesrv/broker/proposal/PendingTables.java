package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Tracks the large tables that this node is registering itself. A stock broker sends the same bytes to every
 * node, so on the leader a follower's {@linkplain LeaderRequest.Offer offer} waits here for the result of the
 * leader's own copy. A result stays for a second, for the offers that come late. Thread-safe.
 *
 * <p>The tables of new broker names also wait here until the log can take them. One that times out meanwhile is never
 * parsed. A known name's table does not wait, or it could undo a deletion or a {@code wipeWritePerm} that overtook it.
 */
public final class PendingTables {
    /** An offer waits for this node's copy until no table has arrived for this long, since a flood delays that copy. */
    public static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(1);

    /** Tells a follower to parse the table itself. */
    public static final Outcome NOT_STORED =
            new Outcome.Refused(Refusal.BODY_REQUIRED, "the leader has not stored that table");

    /**
     * Tells a follower that the leader's copy has timed out. The follower's copy would only wait behind the same
     * backlog. Followers of other releases recognise this outcome by its text.
     */
    public static final Outcome TIMED_OUT = new Outcome.Overloaded("earlier tables");

    /** An offer waits for at most this many arrival timeouts, so that the follower has time left to send the table. */
    private static final int ARRIVAL_CHECKS_MAX = 10;

    /** The most tables of new names in progress: twice what the log replicates at once, so that it never idles. */
    public static final int NEW_TABLES_PARSED_MAX = 32;

    private static final class Table {
        private final CompletableFuture<Outcome> result = new CompletableFuture<>();
        private boolean received; // guarded by the tables
        private int checks; // guarded by the tables
    }

    private final Timers timers;
    private final Map<LeaderRequest.Offer, Table> tables = new HashMap<>(); // guarded by this
    private final Queue<CompletionStage<?>> lastNewTables = new ArrayDeque<>(); // their results; guarded by this
    private long receivedCount; // guarded by this

    public PendingTables(Timers timers) {
        this.timers = timers;
    }

    /**
     * Records that this node begins to register a table, which may be parsed once the returned stage completes.
     * Continue on an executor, and call {@link #end} in any case.
     */
    public synchronized CompletionStage<?> begin(LeaderRequest.Offer offer, boolean isNewName) {
        Table table = tables.compute(offer, (same, known) -> known == null || known.received ? new Table() : known);
        table.received = true;
        receivedCount++;
        if (isNewName) {
            lastNewTables.add(table.result);
        }
        return lastNewTables.size() > NEW_TABLES_PARSED_MAX
                ? lastNewTables.remove()
                : CompletableFuture.completedStage(null);
    }

    /** @param result the answer to the table's offers; a success has an index at which the whole table is stored */
    public synchronized void end(LeaderRequest.Offer table, Outcome result) {
        Table ended = tables.get(table);
        ended.result.complete(result);
        timers.after(ARRIVAL_TIMEOUT, () -> forget(table, ended));
    }

    private synchronized void forget(LeaderRequest.Offer offer, Table table) {
        tables.remove(offer, table);
    }

    /**
     * Returns what {@link #end} will be given, or {@link #NOT_STORED} if this node does not get the table. Continue on
     * an executor, since the stage completes under this object's lock.
     *
     * @param connected whether the broker has a connection to this node, so that its table is awaited for one timeout
     * @param isNew whether the broker is still unknown, so that its table is awaited while others keep coming
     */
    synchronized CompletableFuture<Outcome> resultOf(
            LeaderRequest.Offer offer, boolean connected, BooleanSupplier isNew) {
        if ((connected || isNew.getAsBoolean()) && !tables.containsKey(offer)) {
            Table awaited = new Table();
            tables.put(offer, awaited);
            checkLater(offer, awaited, isNew);
        }
        Table table = tables.get(offer);
        return table == null ? CompletableFuture.completedFuture(NOT_STORED) : table.result;
    }

    private synchronized void checkLater(LeaderRequest.Offer offer, Table awaited, BooleanSupplier isNew) {
        long countBefore = receivedCount;
        timers.after(ARRIVAL_TIMEOUT, () -> check(offer, awaited, isNew, countBefore));
    }

    private synchronized void check(LeaderRequest.Offer offer, Table awaited, BooleanSupplier isNew, long countBefore) {
        if (awaited.received) {
            return;
        }
        awaited.checks++;
        if (receivedCount == countBefore || awaited.checks == ARRIVAL_CHECKS_MAX || !isNew.getAsBoolean()) {
            forget(offer, awaited);
            awaited.result.complete(NOT_STORED);
        } else {
            checkLater(offer, awaited, isNew);
        }
    }
}

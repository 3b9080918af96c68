package io.github.raftns.namesrv.state.row;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.WriteNumber;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Holds the results of a session's latest writes, so that a retry is answered and not applied again.
 *
 * @param used the index of the entry that opened it or applied its last write; a retry does not change it
 * @param lowest writes with a lower sequence are refused, because their results are no longer kept
 * @param results by sequence, {@link Outcome.Applied} or {@link Outcome.Refused}; at most {@link WriteNumber#WINDOW};
 *     unmodifiable
 */
public record SessionRecord(SessionId id, LogIndex used, long lowest, SortedMap<Long, Outcome> results) {
    /** A refusal's text is cut to this many characters. The limit is part of the log format. */
    public static final int DETAIL_MAX = 128;

    /**
     * At most this many sessions are kept. With a full window each they take about 30 MiB, while the session of an idle
     * or steady writer takes a few hundred bytes. The limit is part of the log format: nodes of two releases that
     * differ here would diverge.
     */
    public static final int SESSIONS_MAX = 4_096;

    /** @throws IllegalArgumentException when a result is of another type, too long or outside the window */
    public SessionRecord {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(used, "used");
        results = Collections.unmodifiableSortedMap(new TreeMap<>(results));
        if (lowest < 1) {
            throw new IllegalArgumentException("lowest sequence " + lowest + " is not 1 or more");
        }
        if (!results.isEmpty() && (results.firstKey() < lowest || results.lastKey() - lowest >= WriteNumber.WINDOW)) {
            throw new IllegalArgumentException(
                    "results " + results.keySet() + " are not in the window that begins at " + lowest);
        }
        results.values().forEach(SessionRecord::check);
    }

    private static void check(Outcome result) {
        boolean isKept = result instanceof Outcome.Refused refused
                ? refused.detail().length() <= DETAIL_MAX
                : result instanceof Outcome.Applied;
        if (!isKept) {
            throw new IllegalArgumentException("not a result that a session keeps: " + result);
        }
    }

    /** Returns the new session that the entry at this index opens. */
    public static SessionRecord opened(LogIndex index) {
        return new SessionRecord(new SessionId(index.value()), index, 1, Collections.emptySortedMap());
    }

    /**
     * Returns the final outcome of this write: its stored result, or a refusal if its sequence is below the window. It
     * is empty if the write has not been applied yet.
     */
    public Optional<Outcome> resultOf(WriteNumber number) {
        return number.sequence() < lowest
                ? Optional.of(new Outcome.Refused(
                        Refusal.SESSION_EXPIRED,
                        "write " + number + " comes after its writer has said that it needs none below " + lowest))
                : Optional.ofNullable(results.get(number.sequence()));
    }

    /** Returns the outcome of a write to, or an eviction of, a session that no longer exists. */
    public static Outcome unknown(SessionId session) {
        return new Outcome.Refused(Refusal.SESSION_EXPIRED, "there is no session " + session + " any more");
    }

    /** Returns a copy with the result of a new write, and without the results that the writer no longer needs. */
    public SessionRecord with(LogIndex index, WriteNumber number, Outcome result) {
        long from = Math.max(lowest, number.lowest());
        SortedMap<Long, Outcome> kept = new TreeMap<>(results.tailMap(from));
        kept.put(number.sequence(), result);
        return new SessionRecord(id, index, from, kept);
    }
}

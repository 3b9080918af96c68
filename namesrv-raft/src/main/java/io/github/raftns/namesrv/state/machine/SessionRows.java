package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.rpc.model.SessionId;
import java.util.Optional;

/**
 * Applies the commands that open, close and evict writer sessions, and the writes sent within them. Each session is one
 * row with the results of its latest writes, so that a retried write is applied only once. Called by
 * {@link CommandApplier}; stateless.
 */
final class SessionRows {
    private SessionRows() {}

    static Outcome open(Entry entry) {
        if (entry.rows().totals().sessions() >= SessionRecord.SESSIONS_MAX) {
            return Entry.refused(
                    Refusal.TABLE_FULL,
                    SessionRecord.SESSIONS_MAX
                            + " sessions are open, no more are kept; idle ones are evicted after a while");
        }
        entry.write(new RouteChange.SessionPut(SessionRecord.opened(entry.index())));
        return entry.applied(0);
    }

    /** Closes a session. The outcome counts 1 if the session existed. */
    static Outcome close(Entry entry, CloseSession command) {
        return entry.applied(entry.write(new RouteChange.SessionRemoved(command.session())) ? 1 : 0);
    }

    static Outcome evict(Entry entry, EvictSession command) {
        SessionId id = command.session();
        if (!command.term().equals(entry.term())) {
            return Entry.refused(
                    Refusal.WRONG_TERM,
                    "session " + id + ": judged in term " + command.term() + ", logged in term " + entry.term());
        }
        Optional<SessionRecord> session = find(entry, id);
        if (session.isEmpty()) {
            return SessionRecord.unknown(id);
        }
        if (!session.get().used().equals(command.used())) {
            return Entry.refused(
                    Refusal.BASE_MOVED,
                    "session " + id + ": judged by its use at " + command.used() + ", used since at "
                            + session.get().used());
        }
        entry.write(new RouteChange.SessionRemoved(id));
        return entry.applied(0);
    }

    /**
     * Applies a write, or returns its stored result if it is a retry. Refusals are stored too: a retry must not apply
     * what the writer was told had been refused.
     */
    static Outcome write(Entry entry, SequencedWrite command) {
        Optional<SessionRecord> session = find(entry, command.number().session());
        if (session.isEmpty()) {
            return SessionRecord.unknown(command.number().session());
        }
        Optional<Outcome> known = session.get().resultOf(command.number());
        if (known.isPresent()) {
            return known.get();
        }
        Outcome result = shortened(CommandApplier.apply(entry, command.write()));
        entry.write(new RouteChange.SessionPut(session.get().with(entry.index(), command.number(), result)));
        return result;
    }

    /** Cuts a refusal's text to the stored length, so that the first reply and every retry are equal. */
    private static Outcome shortened(Outcome outcome) {
        if (!(outcome instanceof Outcome.Refused refused) || refused.detail().length() <= SessionRecord.DETAIL_MAX) {
            return outcome;
        }
        String detail = refused.detail();
        int end = SessionRecord.DETAIL_MAX;
        if (Character.isHighSurrogate(detail.charAt(end - 1))) {
            end--; // do not split a surrogate pair
        }
        return new Outcome.Refused(refused.reason(), detail.substring(0, end));
    }

    private static Optional<SessionRecord> find(Entry entry, SessionId id) {
        byte[] key = RowKeys.session(id);
        return Optional.ofNullable(entry.rows().get(key)).map(value -> SessionValues.session(key, value));
    }
}

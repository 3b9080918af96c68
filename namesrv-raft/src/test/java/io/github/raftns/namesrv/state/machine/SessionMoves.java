package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.Write;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.WriteNumber;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;

/** What writers and leaders do with sessions: mostly with one that is open, sometimes with one that never was. */
final class SessionMoves {
    private SessionMoves() {}

    /** @param writes moves whose commands are all {@link Write}s */
    static Arbitrary<SmallWorld.Move> of(Arbitrary<SmallWorld.Move> writes) {
        Arbitrary<Integer> whose = Arbitraries.integers().between(0, 3);
        Arbitrary<SmallWorld.Move> open = Arbitraries.just(node -> new OpenSession());
        Arbitrary<SmallWorld.Move> close =
                whose.map(which -> node -> new CloseSession(session(node, which).id()));
        Arbitrary<SmallWorld.Move> evict = Combinators.combine(
                        whose, Arbitraries.of(true, true, false), Arbitraries.of(true, true, true, false))
                .as((which, isIdle, rightTerm) -> node -> {
                    SessionRecord session = session(node, which);
                    long used = session.used().value();
                    return new EvictSession(
                            session.id(),
                            new LogIndex(isIdle ? used : used - 1),
                            new Term(node.term().number() + (rightTerm ? 0 : 1)));
                });
        Arbitrary<SmallWorld.Move> write = Combinators.combine(
                        whose,
                        Arbitraries.longs().between(-1, 2),
                        Arbitraries.of(0, 0, 0, 1, 1, 2, WriteNumber.WINDOW - 1),
                        writes)
                .as((which, forgets, above, move) -> node -> {
                    SessionRecord session = session(node, which);
                    long lowest = Math.max(1, session.lowest() + forgets);
                    return new SequencedWrite(
                            new WriteNumber(session.id(), lowest + above, lowest), (Write) move.against(node));
                });
        return Arbitraries.frequencyOf(Tuple.of(3, open), Tuple.of(1, close), Tuple.of(1, evict), Tuple.of(10, write));
    }

    private static SessionRecord session(Node node, int which) {
        List<SessionRecord> open = node.sessions();
        return which < open.size() ? open.get(which) : SessionRecord.opened(new LogIndex(1_000_000 + which));
    }

    /** Null when it is not open. */
    static SessionRecord find(Node node, SessionId id) {
        return node.sessions().stream()
                .filter(session -> session.id().equals(id))
                .findFirst()
                .orElse(null);
    }
}

package io.github.raftns.namesrv.state.machine;

import static io.github.raftns.namesrv.state.machine.SmallWorld.identity;
import static io.github.raftns.namesrv.state.machine.SmallWorld.name;
import static io.github.raftns.namesrv.state.machine.SmallWorld.registration;
import static io.github.raftns.namesrv.state.machine.SmallWorld.topic;
import static io.github.raftns.namesrv.state.machine.SmallWorld.version;
import static io.github.raftns.namesrv.state.machine.SmallWorld.whole;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.Write;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.store.memory.MemoryStore;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The lines on sessions in the transition table of {@link StateMachine}. */
class SessionsTest {
    private static final KvKey ITEM = new KvKey(new KvNamespace("n"), "k");

    private final Node node = new Node(new MemoryStore());

    private SessionId open() {
        Outcome.Applied opened = (Outcome.Applied) node.append(new OpenSession());
        return new SessionId(opened.index().value());
    }

    private Outcome write(SessionId session, long sequence, long lowest, Write write) {
        return node.append(new SequencedWrite(new WriteNumber(session, sequence, lowest), write));
    }

    private static PutKv put(String value) {
        return new PutKv(ITEM, new KvValue(value));
    }

    private static PutTopic putTopic(String broker) {
        TopicConfig config = topic("t", 4).config();
        return new PutTopic(new TopicName("t"), new TreeMap<>(Map.of(new BrokerName(broker), config)));
    }

    private void assertItem(String value) {
        assertThat(node.item(ITEM)).contains(new KvValue(value));
    }

    private SessionRecord record(SessionId session) {
        return SessionMoves.find(node, session);
    }

    private static void assertRefused(Outcome outcome, Refusal reason) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    private void assertExpired(SessionId session, long sequence, long lowest) {
        SortedMap<String, String> rows = node.rows();
        assertRefused(write(session, sequence, lowest, put("late")), Refusal.SESSION_EXPIRED);
        assertThat(node.rows()).isEqualTo(rows);
    }

    @Test
    void aSessionIsNamedByTheIndexOfItsOpening() {
        node.append(put("v"));

        assertThat(open()).isEqualTo(new SessionId(2));
        assertThat(open()).isEqualTo(new SessionId(3));

        assertThat(node.sessions())
                .containsExactly(SessionRecord.opened(new LogIndex(2)), SessionRecord.opened(new LogIndex(3)));
    }

    @Test
    void aRepeatHasTheFirstResultAndUndoesNothingThatCameInBetween() {
        SessionId session = open();
        Outcome first = write(session, 1, 1, put("v"));
        node.append(put("of somebody else"));
        SortedMap<String, String> rows = node.rows();

        assertThat(write(session, 1, 1, put("v"))).isEqualTo(first).isEqualTo(new Outcome.Applied(new LogIndex(2), 1));

        assertThat(node.rows()).isEqualTo(rows);
        assertItem("of somebody else");
    }

    @Test
    void aRepeatHasTheFirstCountEvenWhenItWouldCountOtherwiseNow() {
        node.append(whole(registration(identity("c", "a", 0, "h0"), version(1), topic("t1", 4), topic("t2", 4))));
        SessionId session = open();
        ChangePermission wipe = new ChangePermission(name("a"), false, 7);
        Outcome first = write(session, 1, 1, wipe);
        node.append(whole(registration(identity("c", "a", 0, "h0"), version(2), topic("t3", 4))));

        assertThat(first).isEqualTo(new Outcome.Applied(new LogIndex(3), 2));
        assertThat(write(session, 1, 1, wipe)).isEqualTo(first);
    }

    @Test
    void aWriteOnceRefusedStaysRefusedWhateverBecomesPossible() {
        SessionId session = open();
        Outcome first = write(session, 1, 1, putTopic("a"));
        assertRefused(first, Refusal.UNKNOWN_BROKER);
        node.append(whole(registration(identity("c", "a", 0, "h0"), version(1))));

        assertThat(write(session, 1, 1, putTopic("a"))).isEqualTo(first);
        assertThat(node.topic(name("a"), new TopicName("t"))).isEmpty();

        assertThat(write(session, 2, 1, putTopic("a"))).isInstanceOf(Outcome.Applied.class);
        assertThat(node.topic(name("a"), new TopicName("t"))).isPresent();
    }

    /** They stand in rows of the state: a release that said it otherwise would come to another digest. */
    @Test
    void refusalsInSessionsKeepTheirTextForGood() {
        SessionId session = open();

        assertThat(write(session, 1, 1, putTopic("a")))
                .isEqualTo(new Outcome.Refused(Refusal.UNKNOWN_BROKER, "no broker named a is registered"));
        // what a full configuration says is in StateMachineTest
    }

    @Test
    void aLongRefusalIsCutAtTheFirstAnswerAlreadyAndNeverWithinACharacter() {
        SessionId session = open();
        String prefix = "no broker named ";
        int before = SessionRecord.DETAIL_MAX - prefix.length() - 1;
        String broker = "b".repeat(before) + "\ud83d\ude00".repeat(20);

        Outcome first = write(session, 1, 1, putTopic(broker));

        assertThat(first).isEqualTo(new Outcome.Refused(Refusal.UNKNOWN_BROKER, prefix + "b".repeat(before)));
        assertThat(write(session, 1, 1, putTopic(broker))).isEqualTo(first);
    }

    @Test
    void writesOfAWindowMayArriveInAnyOrder() {
        SessionId session = open();
        for (long sequence = WriteNumber.WINDOW; sequence >= 1; sequence--) {
            assertThat(write(session, sequence, 1, put("v" + sequence))).isInstanceOf(Outcome.Applied.class);
        }
        assertItem("v1");
        assertThat(record(session).results()).hasSize(WriteNumber.WINDOW);

        for (long sequence = 1; sequence <= WriteNumber.WINDOW; sequence++) {
            assertThat(write(session, sequence, 1, put("again")))
                    .isEqualTo(new Outcome.Applied(new LogIndex(2 + WriteNumber.WINDOW - sequence), 1));
        }
        assertItem("v1");
    }

    @Test
    void sequencesBelowTheSessionsWindowAreForgottenAndRefused() {
        SessionId session = open();
        write(session, 1, 1, put("v1"));
        write(session, 2, 1, put("v2"));
        write(session, 5, 5, put("v5"));

        assertThat(record(session).lowest()).isEqualTo(5);
        assertThat(record(session).results()).containsOnlyKeys(5L);
        assertExpired(session, 2, 1); // applied, and nobody knows
        assertExpired(session, 4, 4); // never came before
        assertItem("v5");
    }

    @Test
    void aLateWriteDoesNotBringForgottenOnesBack() {
        SessionId session = open();
        write(session, 4, 3, put("v4"));
        write(session, 3, 1, put("v3"));

        assertThat(record(session).lowest()).isEqualTo(3);
        assertThat(record(session).results()).containsOnlyKeys(3L, 4L);
        assertExpired(session, 2, 1);
    }

    @Test
    void aRepeatIsNoUse() {
        SessionId session = open();
        write(session, 1, 1, put("v"));
        write(session, 1, 1, put("v"));

        assertThat(record(session).used()).isEqualTo(new LogIndex(2));
    }

    @Test
    void aWriteInASessionThatIsNotThereIsNotLookedAt() {
        SessionId session = open();
        assertExpired(new SessionId(70), 1, 1);
        write(session, 1, 1, put("v"));
        assertThat(node.append(new CloseSession(session))).isEqualTo(new Outcome.Applied(new LogIndex(4), 1));
        assertExpired(session, 1, 1);
        assertExpired(session, 2, 1);
        assertThat(node.append(new CloseSession(session))).isEqualTo(new Outcome.Applied(new LogIndex(7), 0));
    }

    @Test
    void sessionsKnowNothingOfEachOther() {
        SessionId one = open();
        SessionId other = open();
        write(one, 1, 1, put("v1"));

        assertThat(write(other, 1, 1, put("v2"))).isEqualTo(new Outcome.Applied(new LogIndex(4), 1));
        assertItem("v2");
    }

    @Test
    void anIdleSessionIsEvictedAndOneUsedMeanwhileIsNot() {
        SessionId session = open();
        LogIndex judged = record(session).used();
        write(session, 1, 1, put("v"));

        assertRefused(node.append(new EvictSession(session, judged, node.term())), Refusal.BASE_MOVED);
        assertThat(record(session)).isNotNull();

        LogIndex used = record(session).used();
        assertThat(node.append(new EvictSession(session, used, node.term()))).isInstanceOf(Outcome.Applied.class);
        assertThat(record(session)).isNull();
        assertRefused(node.append(new EvictSession(session, used, node.term())), Refusal.SESSION_EXPIRED);
    }

    @Test
    void anEvictionJudgedInAnotherTermIsRefused() {
        SessionId session = open();
        Term judged = node.term();
        node.nextTerm();

        assertRefused(node.append(new EvictSession(session, record(session).used(), judged)), Refusal.WRONG_TERM);
        assertThat(record(session)).isNotNull();
    }

    @Test
    void theSessionLimitAlsoHoldsAfterARestart() {
        MemoryStore store = new MemoryStore();
        Batch batch = new StateMachine(store).begin();
        Term term = new Term(1);
        for (int index = 1; index <= SessionRecord.SESSIONS_MAX; index++) {
            assertThat(batch.apply(new LogIndex(index), term, new OpenSession()).isSuccess())
                    .isTrue();
        }
        LogIndex next = new LogIndex(SessionRecord.SESSIONS_MAX + 1);
        assertRefused(batch.apply(next, term, new OpenSession()), Refusal.TABLE_FULL);
        batch.commit();

        Batch restarted = new StateMachine(store).begin();
        next = new LogIndex(next.value() + 1);
        assertRefused(restarted.apply(next, term, new OpenSession()), Refusal.TABLE_FULL);
        next = new LogIndex(next.value() + 1);
        restarted.apply(next, term, new CloseSession(new SessionId(17)));
        next = new LogIndex(next.value() + 1);
        assertThat(restarted.apply(next, term, new OpenSession())).isEqualTo(new Outcome.Applied(next, 0));
        next = new LogIndex(next.value() + 1);
        assertRefused(restarted.apply(next, term, new OpenSession()), Refusal.TABLE_FULL);
    }
}

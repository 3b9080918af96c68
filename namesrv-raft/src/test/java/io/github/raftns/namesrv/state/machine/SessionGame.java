package io.github.raftns.namesrv.state.machine;

import static io.github.raftns.namesrv.state.machine.SmallWorld.identity;
import static io.github.raftns.namesrv.state.machine.SmallWorld.name;
import static io.github.raftns.namesrv.state.machine.SmallWorld.registration;
import static io.github.raftns.namesrv.state.machine.SmallWorld.topic;
import static io.github.raftns.namesrv.state.machine.SmallWorld.version;
import static io.github.raftns.namesrv.state.machine.SmallWorld.whole;

import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.command.Write;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Some writers, each with its session, and a network between them and the log. Every write sets a value of its own on a
 * row that all fight for, so that each time it is applied shows as a change to that value. For one thread.
 *
 * <pre>
 * a value appears at most once
 * all answers to one write are the same, until it has expired; after that it has for ever
 * a value appears if a writer is told that its write was applied, and not if it is told that it was refused
 * </pre>
 */
final class SessionGame {
    private static final KvKey ITEM = new KvKey(new KvNamespace("n"), "k");
    private static final TopicName TOPIC = new TopicName("t");

    private final Node node = new Node(new MemoryStore());
    private final Random random;
    private final Function<SequencedWrite, Command> atTheLog;
    private final List<Writer> writers = List.of(new Writer(), new Writer(), new Writer());
    private final List<SequencedWrite> network = new ArrayList<>();
    private final Map<String, Integer> appearances = new HashMap<>();
    private final Map<WriteNumber, Outcome> answers = new HashMap<>(); // by number with lowest = sequence
    private final List<String> violations = new ArrayList<>();
    private final Reached reached = new Reached();
    private EvictSession judged;
    private int marks;

    /** @param atTheLog what becomes of a write on its way into the log */
    SessionGame(Random random, Function<SequencedWrite, Command> atTheLog) {
        this.random = random;
        this.atTheLog = atTheLog;
    }

    /** How often something happened. */
    static final class Reached {
        int repeats;
        int refusals;
        int expired;
        int evicted;
        int spared;

        void add(Reached other) {
            repeats += other.repeats;
            refusals += other.refusals;
            expired += other.expired;
            evicted += other.evicted;
            spared += other.spared;
        }
    }

    private static final class Writer {
        private SessionId session;
        private long next;
        private final TreeMap<Long, Write> unanswered = new TreeMap<>();

        long lowest() {
            return unanswered.isEmpty() ? next : unanswered.firstKey();
        }

        SequencedWrite message(long sequence) {
            return new SequencedWrite(new WriteNumber(session, sequence, lowest()), unanswered.get(sequence));
        }
    }

    Reached reached() {
        return reached;
    }

    List<String> violations() {
        return violations;
    }

    void play(int steps) {
        for (int step = 0; step < steps; step++) {
            Writer writer = writers.get(random.nextInt(writers.size()));
            switch (random.nextInt(10)) {
                case 0, 1, 2 -> begins(writer);
                case 3 -> repeats(writer);
                case 4, 5, 6, 7 -> delivers();
                case 8 -> somethingElseHappens();
                default -> judges();
            }
        }
        while (!network.isEmpty()) {
            delivers(); // what comes last of all
        }
        appearances.forEach((mark, times) -> {
            if (times > 1) {
                violations.add(mark + " was applied " + times + " times");
            }
        });
    }

    private void begins(Writer writer) {
        if (writer.session == null) {
            Outcome.Applied opened = (Outcome.Applied) append(new OpenSession());
            writer.session = new SessionId(opened.index().value());
            writer.next = 1;
        }
        if (writer.next - writer.lowest() < WriteNumber.WINDOW) {
            long sequence = writer.next++;
            writer.unanswered.put(sequence, nextWrite());
            network.add(writer.message(sequence));
        }
    }

    private Write nextWrite() {
        marks++;
        if (random.nextInt(3) > 0) {
            return new PutKv(ITEM, new KvValue("mark " + marks));
        }
        TreeMap<io.github.raftns.rpc.model.BrokerName, io.github.raftns.rpc.model.TopicConfig> queues = new TreeMap<>();
        queues.put(name("a"), topic(TOPIC.value(), marks).config());
        return new PutTopic(TOPIC, queues); // refused while there is no such broker
    }

    private void repeats(Writer writer) {
        if (!writer.unanswered.isEmpty()) {
            List<Long> sequences = new ArrayList<>(writer.unanswered.keySet());
            long sequence = sequences.get(random.nextInt(sequences.size()));
            if (random.nextInt(4) == 0) {
                writer.unanswered.remove(sequence); // it has waited for long enough
            } else {
                network.add(writer.message(sequence));
            }
        }
    }

    /** In any order, some messages more than once, and some answers to nobody. */
    private void delivers() {
        if (network.isEmpty()) {
            return;
        }
        int which = random.nextInt(network.size());
        SequencedWrite message = random.nextInt(4) == 0 ? network.get(which) : network.remove(which);
        Outcome answer = append(atTheLog.apply(message));
        judge(message, answer);
        if (random.nextInt(3) > 0) {
            arrives(message, answer);
        }
    }

    private void arrives(SequencedWrite message, Outcome answer) {
        for (Writer writer : writers) {
            if (message.number().session().equals(writer.session)) {
                writer.unanswered.remove(message.number().sequence());
                if (isExpired(answer) && SessionMoves.find(node, writer.session) == null) {
                    writer.session = null;
                    writer.unanswered.clear();
                }
            }
        }
    }

    private void judge(SequencedWrite message, Outcome answer) {
        WriteNumber number = message.number();
        WriteNumber key = new WriteNumber(number.session(), number.sequence(), number.sequence());
        Outcome before = answers.put(key, answer);
        if (before != null && !isExpired(answer)) {
            reached.repeats++;
            reached.refusals += answer instanceof Outcome.Refused ? 1 : 0;
            if (!before.equals(answer)) {
                violations.add(number + " was answered " + before + " and then " + answer);
            }
        }
        reached.expired += isExpired(answer) ? 1 : 0;
        int times = appearances.getOrDefault(mark(message.write()), 0);
        if (answer.isSuccess() && times != 1) {
            violations.add(number + " was answered " + answer + " and is applied " + times + " times");
        }
        if (answer instanceof Outcome.Refused && !isExpired(answer) && times != 0) {
            violations.add(number + " was answered " + answer + " and is applied");
        }
    }

    private static boolean isExpired(Outcome answer) {
        return answer instanceof Outcome.Refused refused && refused.reason() == Refusal.SESSION_EXPIRED;
    }

    private void somethingElseHappens() {
        switch (random.nextInt(4)) {
            case 0 -> node.nextTerm();
            case 1 -> append(new PutKv(ITEM, new KvValue("of somebody else")));
            default -> {
                List<ReplicaRecord> replicas = node.replicas();
                append(
                        replicas.isEmpty()
                                ? whole(registration(identity("c", "a", 0, "h"), version(1)))
                                : new UnregisterBroker(
                                        replicas.get(0).identity(),
                                        replicas.get(0).epoch()));
            }
        }
    }

    /** A leader finds a session idle at one time, and the eviction is logged at another. */
    private void judges() {
        if (judged != null) {
            Outcome outcome = append(judged);
            reached.evicted += outcome.isSuccess() ? 1 : 0;
            reached.spared +=
                    outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.BASE_MOVED ? 1 : 0;
            judged = null;
        } else if (!node.sessions().isEmpty()) {
            SessionRecord session =
                    node.sessions().get(random.nextInt(node.sessions().size()));
            judged = new EvictSession(session.id(), session.used(), node.term());
        }
    }

    private Outcome append(Command command) {
        Outcome outcome = node.append(command);
        for (RouteChange change : node.lastChanges()) {
            if (change instanceof RouteChange.KvPut put) {
                appearances.merge(put.value().text(), 1, Integer::sum);
            } else if (change instanceof RouteChange.TopicsReplaced put) {
                put.packed().stream()
                        .forEach(topic -> appearances.merge(mark(topic.config().readQueues()), 1, Integer::sum));
            }
        }
        appearances.remove("of somebody else");
        return outcome;
    }

    private static String mark(Write write) {
        return write instanceof PutKv put
                ? put.value().text()
                : mark(((PutTopic) write).queues().get(name("a")).readQueues());
    }

    private static String mark(int queues) {
        return queues + " queues";
    }
}

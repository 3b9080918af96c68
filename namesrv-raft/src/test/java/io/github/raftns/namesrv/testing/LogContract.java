package io.github.raftns.namesrv.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicTable;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * Tests the guarantees of the replicated log on which liveness and registration rely. It runs against both the
 * simulated and the real log, because the simulation proves nothing if they differ.
 */
public abstract class LogContract {
    private static final Duration READ = Duration.ofSeconds(15);

    /** How long a read that must fail is given to succeed. */
    private static final Duration HOPELESS_READ = Duration.ofSeconds(4);

    /** A group of three nodes, numbered from 0. Waits are bounded, and end in an assertion error. */
    public interface Group extends AutoCloseable {
        /** Waits until one node leads and all nodes that run and are not isolated take it for the leader. */
        int leader();

        /** The term that this node believes in. */
        Term term(int node);

        /** Whether this node takes itself for the leader. */
        boolean believesItLeads(int node);

        CompletionStage<Outcome> propose(int node, Command command);

        CompletionStage<Outcome> propose(int node, Command command, Term expected);

        /** Waits for the word. */
        Outcome word(CompletionStage<Outcome> outcome);

        /** Whether a linearizable read passed on this node within the time. */
        boolean reads(int node, Duration timeout);

        /** The names of the brokers that this node shows. */
        Set<String> brokers(int node);

        /** Cuts it off from the others, both ways. */
        void isolate(int node);

        void heal();

        void stop(int node);

        void restart(int node);

        /** Of its log it keeps what it has now and no more, whatever it applies before {@link #restartAhead}. */
        void keepLog(int node);

        /** Starts it again with all of its state, and with the log that it kept: the state is ahead of that. */
        void restartAhead(int node);

        /** Waits until all nodes that run have applied this entry, and compares their digests there. */
        void awaitEqualAt(LogIndex index);

        @Override
        void close();
    }

    protected abstract Group group();

    @Test
    void aChangeForAnotherTermIsRefusedAndLeavesNoTrace() {
        try (Group group = group()) {
            int leader = group.leader();
            Term term = group.term(leader);
            Outcome early = group.word(group.propose(leader, register("early"), new Term(term.number() + 1)));
            Outcome late = group.word(group.propose(leader, register("late"), new Term(term.number() - 1)));
            assertThat(early).isInstanceOf(Outcome.NotLeader.class);
            assertThat(late).isInstanceOf(Outcome.NotLeader.class);

            LogIndex index = applied(group, leader, group.propose(leader, register("now"), term));
            group.awaitEqualAt(index);
            assertThat(group.brokers(leader)).containsExactly("now");
        }
    }

    @Test
    void aCommandForAFormerTermIsRefusedByTheNextLeader() {
        try (Group group = group()) {
            int first = group.leader();
            Term former = group.term(first);
            group.stop(first);
            int second = group.leader();
            assertThat(group.term(second).number()).isGreaterThan(former.number());
            assertThat(group.word(group.propose(second, register("late"), former)))
                    .isInstanceOf(Outcome.NotLeader.class);
            applied(group, second, group.propose(second, register("now")));
            assertThat(group.brokers(second)).containsExactly("now");
        }
    }

    @Test
    void onlyTheLeaderTakesProposals() {
        try (Group group = group()) {
            int follower = (group.leader() + 1) % 3;
            assertThat(group.word(group.propose(follower, register("b")))).isInstanceOf(Outcome.NotLeader.class);
        }
    }

    @Test
    void whatWasAcknowledgedOutlivesItsLeaderAndARestart() {
        try (Group group = group()) {
            int first = group.leader();
            for (int i = 0; i < 10; i++) {
                applied(group, first, group.propose(first, register("b" + i)));
            }
            group.stop(first);
            int second = group.leader();
            assertThat(group.brokers(second)).hasSize(10);
            LogIndex index = applied(group, second, group.propose(second, register("b10")));
            group.restart(first);
            group.awaitEqualAt(index);
            assertThat(group.brokers(first)).hasSize(11);
        }
    }

    /** As after a crash of a leader that committed through two followers before its own log was flushed. */
    @Test
    void aNodeWhoseStateIsAheadOfItsLogGoesOnFromItsState() {
        try (Group group = group()) {
            int leader = group.leader();
            int behind = (leader + 1) % 3;
            group.awaitEqualAt(applied(group, leader, group.propose(leader, register("early"))));
            group.keepLog(behind);
            LogIndex ahead = LogIndex.NONE;
            for (int i = 0; i < 20; i++) {
                ahead = applied(group, leader, group.propose(leader, register("b" + i)));
            }
            group.awaitEqualAt(ahead);
            group.stop(behind);

            group.restartAhead(behind);

            assertThat(group.brokers(behind)).hasSize(21);
            group.awaitEqualAt(applied(group, leader, group.propose(leader, register("later"))));
            assertThat(group.brokers(behind)).hasSize(22);
        }
    }

    @Test
    void aLeaderCutOffAcknowledgesNothingAndGetsNoReadIndex() {
        try (Group group = group()) {
            int former = group.leader();
            applied(group, former, group.propose(former, register("before")));
            group.isolate(former);
            CompletionStage<Outcome> lost = group.propose(former, register("lost"));
            assertThat(group.believesItLeads(former)).isTrue();
            assertThat(group.reads(former, HOPELESS_READ)).isFalse();
            // whether it is proposed or not is open, that it is applied is not
            assertThat(group.word(lost)).isNotInstanceOf(Outcome.Applied.class);

            int next = group.leader();
            assertThat(next).isNotEqualTo(former);
            applied(group, next, group.propose(next, register("kept")));
            group.heal();
            group.leader();
            int last = group.leader();
            LogIndex index = applied(group, last, group.propose(last, register("after")));
            group.awaitEqualAt(index);
            assertThat(group.brokers(former)).contains("before", "kept", "after");
            assertThat(group.brokers(former)).isEqualTo(group.brokers((former + 1) % 3));
        }
    }

    @Test
    void aReadOnAnyNodeShowsWhatWasAcknowledgedBeforeIt() {
        try (Group group = group()) {
            int leader = group.leader();
            for (int i = 0; i < 12; i++) {
                applied(group, leader, group.propose(leader, register("b" + i)));
                int reader = (leader + i) % 3;
                assertThat(group.reads(reader, READ)).isTrue();
                assertThat(group.brokers(reader)).contains("b" + i);
            }
        }
    }

    private static LogIndex applied(Group group, int node, CompletionStage<Outcome> proposed) {
        Outcome outcome = group.word(proposed);
        assertThat(outcome).as("on node %s", node).isInstanceOf(Outcome.Applied.class);
        return ((Outcome.Applied) outcome).index();
    }

    private static Command register(String name) {
        BrokerIdentity broker = new BrokerIdentity(
                new ClusterName("cluster"), new BrokerName(name), BrokerId.MASTER, new BrokerAddress("127.0.0.1:1"));
        Registration registration = new Registration(broker, null, 0, ActingMaster.UNSAID, null, TopicTable.EMPTY);
        return new RegisterBroker(registration, null, true, 0);
    }
}

package io.github.raftns.namesrv.replication.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.error.RaftError;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.testing.ClassTexts;
import io.github.raftns.rpc.model.LogIndex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What a proposer is told when JRaft gives a command back. */
class ProposalTest {
    private final List<Runnable> completions = new ArrayList<>();
    private final AtomicInteger ended = new AtomicInteger();
    private final Proposal proposal = new Proposal(completions::add, ended::incrementAndGet, () -> "n2");

    private Outcome outcome() {
        completions.forEach(Runnable::run);
        completions.clear();
        return proposal.outcome().getNow(null);
    }

    private Outcome outcomeOn(RaftError error, String text) {
        Proposal fresh = new Proposal(Runnable::run, () -> {}, () -> "n2");
        fresh.run(new Status(error.getNumber(), text));
        return fresh.outcome().getNow(null);
    }

    @Test
    void certainRefusalsMayBeRetried() {
        assertThat(outcomeOn(RaftError.EPERM, "Is not leader.")).isEqualTo(new Outcome.NotLeader("n2"));
        assertThat(outcomeOn(RaftError.EPERM, "expected_term=3 doesn't match current_term=4"))
                .isEqualTo(new Outcome.NotLeader("n2"));
        assertThat(outcomeOn(RaftError.EBUSY, "Is transferring leadership.")).isEqualTo(new Outcome.NotLeader("n2"));
        assertThat(outcomeOn(RaftError.ENODESHUTDOWN, "Node is shutting down.")).isEqualTo(new Outcome.NotLeader("n2"));
        assertThat(outcomeOn(RaftError.EBUSY, "Node is busy, has too many tasks, queue is full and bufferSize=4"))
                .isInstanceOf(Outcome.Overloaded.class);
    }

    @Test
    void theTextsOfCertainRefusalsAreThoseOfJRaft() throws IOException {
        assertThat(List.of("Is not leader.", "expected_term=", "Is transferring leadership.", "Node is shutting down."))
                .allMatch(ClassTexts.of(NodeImpl.class)::contains);
    }

    @Test
    void anErrorAfterWhichTheEntryMayCommitIsAnUnknownOutcome() {
        assertThat(outcomeOn(RaftError.EPERM, "Leader stepped down")).isInstanceOf(Outcome.Unknown.class);
        assertThat(outcomeOn(RaftError.ESTATEMACHINE, "StateMachine meet critical error"))
                .isInstanceOf(Outcome.Unknown.class);
        assertThat(outcomeOn(RaftError.EINTERNAL, "Fail to append task.")).isInstanceOf(Outcome.Unknown.class);
        assertThat(outcomeOn(RaftError.EPERM, null)).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void theOutcomeComesOnTheCompletionThread() {
        proposal.run(new Status(RaftError.EPERM, "Is not leader."));
        assertThat(proposal.outcome()).isNotDone();
        assertThat(outcome()).isEqualTo(new Outcome.NotLeader("n2"));
        assertThat(ended).hasValue(1);
    }

    @Test
    void afterItsDeadlineItStaysCountedUntilJRaftGivesItBack() {
        proposal.expire();
        assertThat(outcome()).isInstanceOf(Outcome.Unknown.class);
        assertThat(ended).hasValue(0);
        proposal.end(new Outcome.Applied(new LogIndex(3), 0));
        assertThat(outcome()).isInstanceOf(Outcome.Unknown.class);
        assertThat(ended).hasValue(1);
        proposal.run(new Status(RaftError.ESTATEMACHINE, "again"));
        assertThat(outcome()).isInstanceOf(Outcome.Unknown.class);
        assertThat(ended).hasValue(1);
    }
}

package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.command.Intent;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.testing.ManualTime;
import io.github.raftns.namesrv.testing.ManualWorkers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.ScriptedDesk;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ElectedDeskTest {
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final Intent FIRST = new Intent.Direct(Brokers.register("first"));
    private static final Intent SECOND = new Intent.Direct(Brokers.register("second"));

    private final LeadershipWatch watch = new LeadershipWatch();
    private final ManualTime time = new ManualTime();
    private final ManualWorkers worker = new ManualWorkers();
    private final ScriptedDesk desk = new ScriptedDesk();

    @Test
    void whatComesBeforeTheFirstCommitIsJudgedAfterItInOrderAndNotByWhoeverTellsOfIt() {
        ElectedDesk elected = elected(() -> true);
        elected.handle(FIRST);
        CompletionStage<Outcome> word = elected.handle(SECOND);
        worker.hold();

        watch.publish(Nodes.leads(Nodes.N1, 2));
        assertThat(desk.intents()).isEmpty();
        worker.release();
        time.advance(PATIENCE);

        assertThat(desk.intents()).containsExactly(FIRST, SECOND);
        Outcome applied = new Outcome.Applied(new LogIndex(7), 0);
        desk.answerLast(applied);
        assertThat(word).isCompletedWithValue(applied);
    }

    @Test
    void nothingWaitsAtAFollowerOrAtALeaderInOffice() {
        worker.hold();
        elected(() -> false).handle(FIRST);
        watch.publish(Nodes.leads(Nodes.N1, 2));
        elected(() -> true).handle(SECOND);

        assertThat(desk.intents()).containsExactly(FIRST, SECOND);
    }

    @Test
    void anotherLeaderEndsTheWaitAndLateNewsOfTheFormerDoesNot() {
        elected(() -> true).handle(FIRST);
        watch.publish(Nodes.noLeader(1));
        assertThat(desk.intents()).isEmpty();

        watch.publish(Nodes.follows(Nodes.N2, 3));

        assertThat(desk.intents()).containsExactly(FIRST);
    }

    @Test
    void anOfficeThatIsTakenJustThenIsNotMissed() {
        elected(() -> {
                    watch.publish(Nodes.leads(Nodes.N1, 2));
                    return true;
                })
                .handle(FIRST);

        assertThat(desk.intents()).containsExactly(FIRST);
    }

    @Test
    void neitherTooManyWaitNorTooLong() {
        ElectedDesk elected = elected(() -> true);
        for (int i = 0; i < ElectedDesk.WAITING_MAX; i++) {
            elected.handle(FIRST);
        }
        elected.handle(SECOND);
        assertThat(desk.intents()).containsExactly(SECOND);

        time.advance(PATIENCE);
        elected.handle(SECOND); // there is room again

        assertThat(desk.intents()).hasSize(1 + ElectedDesk.WAITING_MAX);
    }

    private ElectedDesk elected(BooleanSupplier byRaft) {
        return new ElectedDesk(desk, new ElectedDesk.Ports(watch, byRaft, time, PATIENCE, worker));
    }
}

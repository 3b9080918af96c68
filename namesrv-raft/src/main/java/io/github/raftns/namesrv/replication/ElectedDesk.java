package io.github.raftns.namesrv.replication;

import io.github.raftns.namesrv.command.Intent;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.leadership.LeaderDesk;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.leadership.ReportReply;
import io.github.raftns.namesrv.leadership.SignsOfLife;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * The desk as followers meet it. They hear of a leader before it has committed the first entry of its term, and send all
 * they hold at once: that waits here until it is in office, and need not be sent again (decision 66). Any thread.
 */
final class ElectedDesk implements LeaderDesk {
    /** Whoever comes when so many wait is told that this node does not lead, and comes again. */
    static final int WAITING_MAX = 256;

    /**
     * @param elected whether JRaft has this node for the leader
     * @param patience after which, at the latest, what waits goes to the desk all the same
     * @param worker one thread, on which what has waited is judged; rejects nothing
     */
    record Ports(LeadershipWatch watch, BooleanSupplier elected, Timers timers, Duration patience, Executor worker) {}

    private final LeaderDesk desk;
    private final Ports ports;
    private final BlockingQueue<CompletableFuture<Void>> waiting = new ArrayBlockingQueue<>(WAITING_MAX);

    ElectedDesk(LeaderDesk desk, Ports ports) {
        this.desk = desk;
        this.ports = ports;
        ports.watch().onChange(belief -> {
            // beliefs lag behind JRaft: the loss of the former leader may be told only now
            if (belief.leader().isPresent() || !ports.elected().getAsBoolean()) {
                admitAll();
            }
        });
    }

    @Override
    public CompletionStage<Outcome> handle(Intent intent) {
        if (!isTakingOffice()) {
            return desk.handle(intent);
        }
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletionStage<Outcome> word = turn.thenComposeAsync(now -> desk.handle(intent), ports.worker());
        if (!waiting.offer(turn)) {
            return desk.handle(intent);
        }
        if (isTakingOffice()) {
            ports.timers().after(ports.patience(), this::admitAll);
        } else {
            admitAll(); // the belief has changed just now, perhaps before this one was in the queue
        }
        return word;
    }

    @Override
    public ReportReply heard(SignsOfLife signs) {
        return desk.heard(signs);
    }

    private boolean isTakingOffice() {
        return !ports.watch().current().isLeader() && ports.elected().getAsBoolean();
    }

    private void admitAll() {
        for (var turn = waiting.poll(); turn != null; turn = waiting.poll()) {
            turn.complete(null);
        }
    }
}

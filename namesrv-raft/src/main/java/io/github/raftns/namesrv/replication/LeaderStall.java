package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.github.raftns.namesrv.metrics.StallDetector;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.namesrv.replication.apply.FaultReporter;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers the leadership away from a leader whose disk or apply thread is stuck. When proposals are waiting and one
 * log write or one entry has been in progress for the stall timeout, it starts a transfer to the most up-to-date
 * live voter that would do better, and repeats that after each further timeout.
 *
 * <p>It reports a fatal fault, since this node would block the group, in two cases: a transfer cannot even start within
 * the timeout, because JRaft holds its lock during the stuck write; or {@value #TRANSFERS_MAX} transfers have failed.
 * While no voter would do better, as when all disks are slow or hang, it starts no transfer and counts no failure.
 *
 * <p>A leader that is merely busy keeps its leadership however long its queue is, and so does one whose followers are
 * slow: another leader would be no faster.
 *
 * <p>The timer thread polls and owns the state. The transfer may block, so it runs on a worker.
 */
final class LeaderStall {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderStall.class);
    private static final int POLLS_PER_TIMEOUT = 8;
    static final int TRANSFERS_MAX = 15;

    private final LiveNode node;
    private final Function<Duration, Status> transfer;
    private final IntSupplier waiting;
    private final List<Work> works;
    private final FaultReporter faults;
    private final MonotonicClock clock;
    private final Executor worker;
    private final Duration stallTimeout;

    private Duration lasted = Duration.ZERO;

    /** The worker writes this and the next field too. */
    private final AtomicInteger transfers = new AtomicInteger();

    private volatile boolean transferring;

    /**
     * @param transfer gets how long the stall has lasted, and starts a leadership transfer or answers {@code ENOENT} if
     *     no voter would do better; may block
     * @param waiting gives the number of proposals in flight
     * @param works the stages that a proposal must pass on this node
     * @param worker one thread that may block
     */
    LeaderStall(
            LiveNode node,
            Function<Duration, Status> transfer,
            IntSupplier waiting,
            List<WatchedSection> works,
            FaultReporter faults,
            MonotonicClock clock,
            Executor worker,
            Duration stallTimeout) {
        this.node = node;
        this.transfer = transfer;
        this.waiting = waiting;
        this.works = works.stream().map(Work::new).toList();
        this.faults = faults;
        this.clock = clock;
        this.worker = worker;
        this.stallTimeout = stallTimeout;
    }

    Timers.Timer watch(Timers timers) {
        restartClocks();
        return timers.every(stallTimeout.dividedBy(POLLS_PER_TIMEOUT), this::poll);
    }

    private void restartClocks() {
        works.forEach(work -> work.since = clock.nanoTime());
    }

    private void poll() {
        long longest = works.stream().mapToLong(Work::stalledNanos).max().orElse(0);
        if (waiting.getAsInt() == 0 || longest == 0) {
            restartClocks();
            transfers.set(0);
            lasted = Duration.ZERO;
        } else if (!node.isLeader()) {
            restartClocks(); // perhaps transferring; if that fails the node leads again and the count continues
        } else if (longest >= stallTimeout.toNanos()) {
            restartClocks();
            stuck();
        }
    }

    private void stuck() {
        if (transferring) {
            faults.report(
                    "a write on this leader is stuck, and a leadership transfer could not start within " + stallTimeout,
                    null);
        } else if (transfers.get() == TRANSFERS_MAX) {
            faults.report(
                    "a write on this leader is stuck, and a leadership transfer failed " + TRANSFERS_MAX + " times",
                    null);
        } else {
            startTransfer();
        }
    }

    private void startTransfer() {
        lasted = lasted.plus(stallTimeout);
        Duration stall = lasted;
        transferring = true;
        try {
            worker.execute(() -> transfer(stall));
        } catch (RejectedExecutionException closed) {
            LOG.warn("the leadership stays here: this replica is closing");
        }
    }

    private void transfer(Duration stall) {
        try {
            Status status = transfer.apply(stall);
            if (status.getRaftError() == RaftError.ENOENT) {
                if (stall.equals(stallTimeout)) {
                    LOG.warn("one write has been in progress for {}, but no other leader would be faster", stall);
                }
                return;
            }
            transfers.incrementAndGet();
            LOG.warn(
                    "one write has been in progress for {} while others wait: handing the leadership over",
                    stallTimeout);
            if (!status.isOk()) {
                LOG.warn("the leadership stays here: {}", status.getErrorMsg());
            }

        } finally {
            transferring = false;
        }
    }

    /** Measures how long one stage has been busy with the same piece of work. */
    private final class Work {
        private final StallDetector detector;
        private long since;

        Work(WatchedSection section) {
            this.detector = new StallDetector(section);
        }

        /** Returns 0 when nothing is in progress, or another piece of work than at the last poll. */
        long stalledNanos() {
            long now = clock.nanoTime();
            if (!detector.isStalled()) {
                since = now;
            }
            return now - since;
        }
    }
}

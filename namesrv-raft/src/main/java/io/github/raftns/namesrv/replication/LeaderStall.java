package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import io.github.raftns.namesrv.metrics.StallDetector;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.namesrv.replication.apply.FaultReporter;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader that cannot write does not lead (design D16): while proposals wait and one and the same write or entry is under
 * way for the patience, the leadership is offered to whoever is furthest, and again after each patience in which nobody
 * took it. This replica is a fault, since it would hold the group up, when an offer does not even get out within a
 * patience, as JRaft's lock is held through the stuck write; or when {@value #OFFERS} were made in vain. Others that take
 * none of so many are as stuck as this one, all disks of a host for example, and that is given time to pass.
 *
 * <p>A leader that is merely busy keeps its office, however long the line, and so does one whose followers are slow:
 * another would be no faster.
 *
 * <p>Looks by the timer; what may block (JRaft's lock is held through a stuck disk) runs on a worker. State belongs to
 * the timer thread.
 */
final class LeaderStall {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderStall.class);
    private static final int LOOKS = 8;
    static final int OFFERS = 15;

    private final LiveNode node;
    private final IntSupplier waiting;
    private final List<Work> works;
    private final FaultReporter faults;
    private final MonotonicClock clock;
    private final Executor worker;
    private final Duration patience;

    private int offers;
    /** Also of the worker. */
    private volatile boolean offering;

    /**
     * @param waiting how many proposals JRaft holds
     * @param works whatever a proposal must pass here
     * @param worker one thread that may be held up
     */
    LeaderStall(
            LiveNode node,
            IntSupplier waiting,
            List<WatchedSection> works,
            FaultReporter faults,
            MonotonicClock clock,
            Executor worker,
            Duration patience) {
        this.node = node;
        this.waiting = waiting;
        this.works = works.stream().map(Work::new).toList();
        this.faults = faults;
        this.clock = clock;
        this.worker = worker;
        this.patience = patience;
    }

    Timers.Timer watch(Timers timers) {
        beginAnew();
        return timers.every(patience.dividedBy(LOOKS), this::look);
    }

    private void beginAnew() {
        works.forEach(work -> work.since = clock.nanoTime());
    }

    private void look() {
        long longest = works.stream().mapToLong(Work::stillNanos).max().orElse(0);
        if (waiting.getAsInt() == 0 || longest == 0) {
            beginAnew();
            offers = 0;
        } else if (!node.isLeader()) {
            beginAnew(); // handing over, perhaps; when it fails the node leads again and has little credit left
        } else if (longest >= patience.toNanos()) {
            beginAnew();
            stuck();
        }
    }

    private void stuck() {
        if (offering) {
            faults.report(
                    "a write of this leader does not end, and it could not offer the leadership within " + patience,
                    null);
        } else if (offers == OFFERS) {
            faults.report(
                    "a write of this leader does not end, and nobody took the leadership over that it offered " + OFFERS
                            + " times",
                    null);
        } else {
            offers++;
            offer();
        }
    }

    private void offer() {
        LOG.warn("one write has been under way for {} while others wait: handing the leadership over", patience);
        offering = true;
        try {
            worker.execute(this::transfer);
        } catch (RejectedExecutionException closed) {
            LOG.warn("the leadership stays here: this replica is closing");
        }
    }

    private void transfer() {
        try {
            node.call(open -> {
                Status status = open.transferLeadershipTo(PeerId.ANY_PEER);
                if (!status.isOk()) {
                    LOG.warn("the leadership stays here: {}", status.getErrorMsg());
                }
            });
        } finally {
            offering = false;
        }
    }

    /** One kind of work, and since when the same piece of it has been under way. */
    private final class Work {
        private final StallDetector looks;
        private long since;

        Work(WatchedSection section) {
            this.looks = new StallDetector(section);
        }

        /** 0 when nothing is under way, or another piece than at the last look. */
        long stillNanos() {
            long now = clock.nanoTime();
            if (!looks.standsStill()) {
                since = now;
            }
            return now - since;
        }
    }
}

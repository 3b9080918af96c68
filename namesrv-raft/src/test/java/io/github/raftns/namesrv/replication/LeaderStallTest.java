package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.github.raftns.namesrv.metrics.WatchedSection;
import io.github.raftns.namesrv.replication.apply.FaultReporter;
import io.github.raftns.rpc.testing.ManualTime;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader whose writes do not end while proposals wait. */
class LeaderStallTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final ManualTime time = new ManualTime();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger handed = new AtomicInteger();
    private final WatchedSection logWrites = new WatchedSection();
    private final WatchedSection applying = new WatchedSection();
    private final AtomicReference<Boolean> leading = new AtomicReference<>(true);
    private final AtomicReference<Executor> worker = new AtomicReference<>(Runnable::run);
    private final FaultReporter faults = new FaultReporter();

    private Status answer = Status.OK();

    @BeforeEach
    void watch() {
        LiveNode node = new LiveNode(node());
        node.open();
        new LeaderStall(
                        node,
                        stall -> {
                            handed.incrementAndGet();
                            return answer;
                        },
                        waiting::get,
                        List.of(logWrites, applying),
                        faults,
                        time,
                        task -> worker.get().execute(task),
                        TIMEOUT)
                .watch(time);
    }

    private Node node() {
        return (Node) Proxy.newProxyInstance(
                LeaderStallTest.class.getClassLoader(), new Class<?>[] {Node.class}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("isLeader");
                    return leading.get();
                });
    }

    @Test
    void aStalledLeaderRetriesTheTransferAndFailsIfNoneSucceeds() {
        waiting.set(1);
        logWrites.enter();
        time.advance(TIMEOUT.dividedBy(2));
        assertThat(handed).hasValue(0);
        time.advance(TIMEOUT);
        assertThat(handed).hasValue(1);
        time.advance(TIMEOUT);
        assertThat(handed).hasValue(2);
        time.advance(TIMEOUT.multipliedBy(LeaderStall.TRANSFERS_MAX - 2L));
        assertThat(handed).hasValue(LeaderStall.TRANSFERS_MAX);
        assertThat(faults.first()).isEmpty();
        time.advance(TIMEOUT);
        assertThat(handed).hasValue(LeaderStall.TRANSFERS_MAX);
        assertThat(faults.first()).isPresent();
    }

    @Test
    void aStallIsNoFaultWhileNoVoterWouldDoBetter() {
        answer = new Status(RaftError.ENOENT, "all are as slow");
        waiting.set(1);
        logWrites.enter();

        time.advance(TIMEOUT.multipliedBy(LeaderStall.TRANSFERS_MAX * 2L));

        assertThat(faults.first()).isEmpty();
    }

    @Test
    void aTransferThatCannotStartWithinTheTimeoutIsAFault() {
        List<Runnable> stuck = new ArrayList<>();
        worker.set(stuck::add);
        waiting.set(1);
        applying.enter();
        time.advance(TIMEOUT.multipliedBy(2).minusMillis(1));
        assertThat(stuck).hasSize(1);
        assertThat(faults.first()).isEmpty();
        time.advance(TIMEOUT.dividedBy(2));
        assertThat(stuck).hasSize(1);
        assertThat(faults.first()).isPresent();
    }

    /** Thousands of registrations at once keep a leader busy for long: nobody else would be faster. */
    @Test
    void aLeaderThatIsBusyKeepsItsLeadership() {
        waiting.set(1);
        applying.enter();
        for (int i = 0; i < 20; i++) {
            time.advance(TIMEOUT.dividedBy(2));
            applying.next();
        }
        applying.leave();
        assertThat(handed).as("after one entry upon another").hasValue(0);
        time.advance(TIMEOUT.multipliedBy(5));
        assertThat(handed).as("while followers are slow").hasValue(0);
    }

    @Test
    void oneStuckWriteIsNotHiddenByOthers() {
        waiting.set(1);
        applying.enter();
        for (int i = 0; i < 100; i++) {
            logWrites.enter();
            time.advance(TIMEOUT.dividedBy(20));
            logWrites.leave();
        }
        assertThat(handed).hasValueGreaterThan(1);
    }

    @Test
    void aLeaderWithNothingToDoAndAFollowerAreLeftAlone() {
        applying.enter();
        time.advance(TIMEOUT.multipliedBy(5));
        waiting.set(1);
        leading.set(false);
        time.advance(TIMEOUT.multipliedBy(5));
        assertThat(handed).hasValue(0);
        assertThat(faults.first()).isEmpty();
    }
}

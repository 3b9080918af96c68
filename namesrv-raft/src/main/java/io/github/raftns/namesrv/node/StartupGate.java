package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.lifecycle.LifecycleStatus;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a starting node opens its remoting port, and reports what it is waiting for until then.
 *
 * <p>The port stays closed until the node can answer correctly, because a stock producer that gets an error or "no such
 * topic" for an existing topic may create that topic on other brokers. It opens at the first of two events:
 *
 * <ul>
 *   <li>The node is an active member, and has applied everything up to the leader's read index.
 *   <li>No leader has answered for {@code raft.maxStaleness}, and the last leader contact recorded on disk is younger
 *       than {@code raft.serveStaleFor}. The node then serves the state it has, unless its feature level is too
 *       low; see {@link StaleStart}.
 * </ul>
 *
 * <p>A node that takes a stock server's place first lets its {@link TakeoverStart} reach the remaining ones. It
 * never starts stale, because its state lacks routes and only a leader can take over.
 *
 * <p>Thread-safe. The check for a stale start runs on the timer thread.
 */
final class StartupGate {
    private static final Logger LOG = LoggerFactory.getLogger(NameServerNode.class); // where operators find the events
    private static final Duration STALE_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final NodeAssembly parts;
    private final RemotingPort port;
    private final AtomicReference<String> waitingFor = new AtomicReference<>("no leader has been heard yet");
    private volatile boolean isStaleStartRefused;

    StartupGate(NodeAssembly parts, RemotingPort port) {
        this.parts = parts;
        this.port = port;
    }

    /** Returns why the port is not open yet, as {@code /readyz} shows it. */
    String waitingFor() {
        return isStaleStartRefused
                ? whyNotCaughtUp() + "; the port stays closed, because the takeover has not ended and routes may be"
                        + " missing; to serve them anyway, remove raft.takeOverFrom and restart"
                : whyNotCaughtUp();
    }

    private String whyNotCaughtUp() {
        LifecycleStatus status = parts.memberState.status();
        if (!status.isActiveMember()) {
            return status.waitingFor();
        }
        return status.leaderReachable() && !parts.leadership.current().hasLeader()
                ? "a leader answers, but has not reached this node at "
                        + parts.config.self().raft()
                : waitingFor.get();
    }

    void leadershipChanged(Leadership leadership) {
        waitingFor.set(leadership
                .leader()
                .map(leader -> "catching up with leader " + leader.id())
                .orElse("no leader is known"));
    }

    /** Begins to wait for either event, and returns the timer to cancel at the stop. Replication must be running. */
    @SuppressWarnings("FutureReturnValueIgnored") // cancelling a timer cannot fail
    Timers.Timer start() {
        OptionalLong lastContact = parts.leaderContactFile.read();
        boolean mayTakeOver = TakeoverStart.isUnfinished(parts.config);
        StaleStart staleStart =
                new StaleStart(lastContact, parts.config.maxStaleness(), oldestStateToServe(), parts.time, parts.time);
        Timers.Timer staleCheck =
                parts.time.every(STALE_CHECK_INTERVAL, () -> checkStaleStart(staleStart, mayTakeOver));
        port.opened().whenComplete((open, closed) -> staleCheck.cancel());
        Optional<StockKvFile> stockItems = parts.config.stockKvFile().map(StockKvFile::new);
        Executor diskThread = task -> parts.diskTime.after(Duration.ZERO, task);
        CompletionStage<Void> upToDate = parts.memberState
                .firstActive()
                .thenCompose(active -> parts.replication.caughtUp())
                .thenRun(() -> {
                    parts.memberState.markCaughtUp();
                    waitingFor.set("recording the contact with the leader");
                })
                // A node that has served must be able to serve its state again after a restart without a leader.
                .thenRunAsync(() -> parts.leaderContactFile.write(parts.time.millis()), diskThread)
                .thenComposeAsync(recorded -> takeOver(stockItems, lastContact.isPresent()), diskThread)
                .thenRun(() -> stockItems.ifPresent(this::warnUnlessImported));
        port.openAfter(upToDate, "caught up with the leader");
        return staleCheck;
    }

    private CompletionStage<Void> takeOver(Optional<StockKvFile> stockItems, boolean isRestart) {
        if (!parts.config.takeOverFrom().isEmpty()) {
            waitingFor.set("asking the stock NameServers of raft.takeOverFrom");
        }
        return parts.takeover.start(
                parts, stockItems.map(StockKvFile::namespaces).orElse(Set.of()), isRestart);
    }

    /** Lifts the age limit under {@code follow-brokers}, and for a node that cannot write and so cannot catch up. */
    private Duration oldestStateToServe() {
        Duration configured = parts.config.serveStaleFor();
        return parts.config.lifecycle().withoutQuorum().startsWithStateOfAnyAge()
                        || (parts.storage.whyUnwritable().isPresent() && !configured.isZero())
                ? StaleStart.ANY_AGE
                : configured;
    }

    private void warnUnlessImported(StockKvFile file) {
        file.warning(parts.views.view().configuration(), parts.config.self().remoting())
                .ifPresent(reason -> LOG.warn("event=not-imported reason={}", Printable.quoted(reason)));
    }

    private void checkStaleStart(StaleStart staleStart, boolean mayTakeOver) {
        if (port.opened().isDone()
                || parts.views.view().configuration().membership().isBelowLowestLevel()) {
            return;
        }
        boolean leaderKnown = parts.leadership.current().leader().isPresent()
                || (parts.memberState.status().leaderReachable()
                        && parts.storage.whyUnwritable().isEmpty());
        staleStart.check(leaderKnown).ifPresent(decision -> {
            if (!decision.serve()) {
                waitingFor.set(decision.why());
            } else if (mayTakeOver && parts.members.membership().members().size() == 1) {
                isStaleStartRefused = true;
            } else {
                port.openAfter(CompletableFuture.completedFuture(null), decision.why());
            }
        });
    }
}

package io.github.raftns.namesrv.server.watch;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.NodeMetrics.WatchMessage;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.TouchedTopics;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.transport.HostShares;
import io.github.raftns.rpc.wire.WatchReply;
import java.time.Duration;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies watchers of the routes that have changed, each on its own connection and at its own pace. A slow watcher
 * gets fewer, larger messages and does not delay the others.
 *
 * <p>All state belongs to the one thread of {@link Ports#thread}. The apply thread and the event loops post to it
 * through a {@link TaskQueue}.
 */
public final class WatchManager {
    /** How often it checks for watches that need a heartbeat or a retry. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** How many watches with a long backlog get a message in one round, after all the others. */
    private static final int BEHIND_OF_ROUND = 64;

    /** For the rate limit, each further 2 KiB of a message counts as another message. */
    private static final int UNIT_BYTES = 2_048;

    private static final long NANOS_OF_SECOND = Duration.ofSeconds(1).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(WatchManager.class);

    private final Ports ports;
    private final WatchLimits limits;
    private final HostShares shares; // a host is charged for its topic names even if others watch them too
    private final TaskQueue tasks;
    private final AppliedChanges applied;
    private final TopicChangeLog log;
    private final WatchRegistry registry = new WatchRegistry();
    private final Set<Watch> due = new LinkedHashSet<>();
    private final Set<Watch> behind = new LinkedHashSet<>();
    private final AtomicLong bytes = new AtomicLong(); // of all watches, including those that wait to begin
    private final AtomicLong weight = new AtomicLong(); // read by a gauge
    private RouteView view;
    private long nextRoundNanos;
    private long watchedNanos; // when this node last had a watch
    private boolean roundIsScheduled;
    private Timers.Timer polling; // runs unless the log is suspended

    /**
     * @param thread a thread of its own
     * @param isolated whether this node has lost contact with the leader, so that its routes may be stale
     */
    public record Ports(Timers thread, MonotonicClock clock, BooleanSupplier isolated, NodeMetrics meters) {}

    /** @param view the current view; later changes arrive through {@link #applied} */
    public WatchManager(RouteView view, Ports ports, WatchLimits limits, int hostSharePercent) {
        this.ports = ports;
        this.shares = HostShares.percentOf(limits.bytesMax(), hostSharePercent, WatchLimits.BYTES_MIN);
        this.limits = limits;
        this.view = view;
        this.tasks = new TaskQueue(ports.thread(), this::notifyDueWatches);
        this.applied = new AppliedChanges(limits.unseenMax());
        this.log = new TopicChangeLog(limits.goneMax());
        this.nextRoundNanos = ports.clock().nanoTime();
        this.watchedNanos = nextRoundNanos;
    }

    // --- events; any thread

    /**
     * Passes applied changes to the watch thread, and returns at once. Call it on the apply thread, after the new view
     * is published.
     *
     * @param changes those of whole log entries, in order; the caller must not modify the list afterwards
     */
    public void applied(RouteView before, List<RouteChange> changes, RouteView after) {
        applied.add(before, changes, after);
        tasks.event(this::takeApplied);
    }

    /** Records that the whole state was replaced, so that the changes are unknown. Call it on the apply thread. */
    public void reset(RouteView after) {
        applied.reset(after);
        tasks.event(this::takeApplied);
    }

    /** Notifies every watcher of all its routes, because provisional routes change without a log entry. */
    public void notifyOfAll() {
        tasks.event(() -> {
            takeApplied();
            restartLog();
        });
    }

    /** Ends the watches of a closed connection. Call it on that connection's event loop, like {@link #watch}. */
    public void closed(Peer peer) {
        // Queue this behind the peer's requests, since a watch that began after the close would never end.
        tasks.request(() -> registry.ofConnection(peer.connectionId()).forEach(this::end));
    }

    /**
     * Begins a watch, in place of the one that the peer began before under this number.
     *
     * @param topics null for all
     * @param afterIndex the watcher knows every change up to it; 0 = it knows nothing
     * @param requestBytes the memory that the request holds until its reply
     * @param reply called once, before the watcher is sent any notification
     */
    public void watch(
            Peer peer,
            long number,
            Set<TopicName> topics,
            long afterIndex,
            int requestBytes,
            Consumer<Response> reply) {
        long asked = requestBytes + WatchRegistry.bytesAlone(topics);
        if (topics != null && topics.size() > limits.topicsOfWatch()) {
            reply.accept(Response.error(
                    ResponseCode.SYSTEM_ERROR,
                    "a watch may name " + limits.topicsOfWatch() + " topics at most; watch all topics instead"));
        } else if (!shares.tryTake(peer.host(), asked)) {
            reply.accept(Response.error(
                    ResponseCode.SYSTEM_BUSY,
                    peer.host() + " uses its share of " + shares.share()
                            + " bytes for watches; watch all topics instead of many, or raise raft.hostSharePercent"));
        } else if (bytes.addAndGet(asked) > limits.bytesMax()) {
            release(peer, asked);
            reply.accept(FrameworkReplies.busy());
        } else {
            tasks.request(() -> reply.accept(begin(peer, number, topics, afterIndex, asked)));
        }
    }

    /** Ends a watch, if there is one. */
    public void end(Peer peer, long number, Consumer<Response> reply) {
        tasks.request(() -> {
            Watch watch = registry.find(peer.connectionId(), number);
            if (watch != null) {
                end(watch);
            }
            reply.accept(Response.ok());
        });
    }

    /** Returns whether half of the memory for watches is used. The other half is kept for the main port. */
    public boolean isHalfFull() {
        return bytes.get() >= limits.bytesMax() / 2;
    }

    /** Returns the number of topics that the watches name, plus one for each watch. */
    public long weight() {
        return weight.get();
    }

    // --- the watch thread

    private void takeApplied() {
        AppliedChanges.Applied taken = applied.take();
        if (taken == null) {
            return;
        }
        view = taken.after();
        long index = view.at().index().value();
        long before = log.end();
        if (taken.before() == null) {
            restartLog();
            return;
        }
        log.advance(index, ports.clock().nanoTime());
        log.forgetGoneFor(limits.unwatchedMax());
        if (log.isSuspended()) {
            return;
        }
        Set<TopicName> touched = TouchedTopics.between(taken.before(), taken.changes(), view);
        for (TopicName topic : touched) {
            log.touch(topic, view.hasRoute(topic));
            registry.of(topic).forEach(watch -> touched(watch, before));
        }
        registry.ofAllTopics().forEach(this::queue);
    }

    private void restartLog() {
        long before = log.end();
        if (!log.isSuspended()) {
            log.restart(view.at().index().value(), view.routedTopics());
        }
        registry.forEach(watch -> touched(watch, before));
    }

    private void touched(Watch watch, long before) {
        watch.touched(before);
        queue(watch);
    }

    private Response begin(Peer peer, long number, Set<TopicName> topics, long afterIndex, long asked) {
        Watch replaced = registry.find(peer.connectionId(), number);
        if (replaced != null) {
            end(replaced);
        }
        Response refusal = refusal(peer);
        if (refusal != null) {
            release(peer, asked);
            return refusal;
        }
        List<TopicName> named = topics == null ? null : registry.known(topics);
        Watch watch = new Watch(peer, number, named, ports.clock().nanoTime());
        bytes.addAndGet(registry.add(watch) - asked);
        shares.release(peer.host(), asked - WatchRegistry.bytesAlone(named));
        weight.addAndGet(watch.weight());
        if (log.isSuspended()) {
            log.restart(view.at().index().value(), view.routedTopics());
            polling = ports.thread().every(POLL_INTERVAL, this::poll);
        }
        watch.begin(log, afterIndex);
        queue(watch);
        WatchReply reply = WatchReply.newBuilder()
                .setIndex(log.index())
                .setKeepaliveMillis((int) limits.heartbeat().toMillis())
                .build();
        return Response.ok(EncodedBody.owning(reply.toByteArray()));
    }

    private Response refusal(Peer peer) {
        if (ports.isolated().getAsBoolean()) {
            return Response.error(
                    ResponseCode.BEHIND, "this node has lost contact with the leader; watch another node");
        }
        return registry.watchesOf(peer.connectionId()) < limits.watchesOfConnection()
                ? null
                : Response.error(
                        ResponseCode.SYSTEM_ERROR,
                        "this connection has " + limits.watchesOfConnection()
                                + " watches, which is the limit; end one first");
    }

    private void end(Watch watch) {
        bytes.addAndGet(-registry.remove(watch));
        shares.release(watch.peer().host(), WatchRegistry.bytesAlone(watch.topics()));
        weight.addAndGet(-watch.weight());
        due.remove(watch);
        behind.remove(watch);
    }

    private void release(Peer peer, long released) {
        bytes.addAndGet(-released);
        shares.release(peer.host(), released);
    }

    /** Queues the watch if it is due. Its message is built only when it is sent. */
    private void queue(Watch watch) {
        if (!watch.isAhead(log) && watch.isDue(log) && !behind.contains(watch)) {
            due.add(watch);
        }
    }

    private void notifyDueWatches() {
        if (due.isEmpty() && behind.isEmpty()) {
            return;
        }
        long pause = nextRoundNanos - ports.clock().nanoTime();
        if (pause > 0) {
            scheduleRound(pause);
            return;
        }
        NotificationRound round = new NotificationRound(view);
        long units = sendAll(due, due.size(), round) + sendAll(behind, BEHIND_OF_ROUND, round);
        long nextPause = units * NANOS_OF_SECOND / limits.messagesOfSecond();
        nextRoundNanos = ports.clock().nanoTime() + nextPause;
        if (round.isFull()) {
            scheduleRound(nextPause);
        }
    }

    private void scheduleRound(long pauseNanos) {
        if (!roundIsScheduled) {
            roundIsScheduled = true;
            ports.thread().after(Duration.ofNanos(pauseNanos), () -> {
                roundIsScheduled = false;
                tasks.drain();
            });
        }
    }

    /** @return how many units of the rate limit were used */
    private long sendAll(Set<Watch> waiting, int max, NotificationRound round) {
        long units = 0;
        Iterator<Watch> next = waiting.iterator();
        for (int told = 0; told < max && next.hasNext() && !round.isFull(); told++) {
            Watch watch = next.next();
            next.remove();
            units += watch.isWaiting() ? 0 : send(watch, round);
        }
        return units;
    }

    private long send(Watch watch, NotificationRound round) {
        Watch.Message message =
                watch.takeMessage(log, limits.topicsOfMessage(), ports.clock().nanoTime());
        OutgoingRequest request = round.request(watch.number(), message);
        ports.meters().watchMessage(kind(message));
        if (message.oneway()) {
            watch.peer().sendOneway(request);
        } else {
            watch.peer()
                    .ask(request, limits.answerMax())
                    .thenAccept(answer -> queueAnswer(message, () -> answered(watch, message, answer)));
        }
        return 1L + request.body().length() / UNIT_BYTES;
    }

    /**
     * Batches answers, of which ten thousand may come at once, unless the watcher waits for the rest of a long list.
     */
    private void queueAnswer(Watch.Message message, Runnable answered) {
        if (isFull(message)) {
            tasks.event(answered);
        } else {
            tasks.deferredEvent(answered);
        }
    }

    private boolean isFull(Watch.Message message) {
        return message.topics().size() >= limits.topicsOfMessage();
    }

    private static WatchMessage kind(Watch.Message message) {
        if (message.reset()) {
            return WatchMessage.PICTURE;
        }
        return message.topics().isEmpty() ? WatchMessage.BEAT : WatchMessage.CHANGES;
    }

    private void answered(Watch watch, Watch.Message message, PeerAnswer answer) {
        if (!isRegistered(watch)) {
            return;
        }
        switch (answer) {
            case ANSWERED -> {
                watch.answered();
                if (watch.isDue(log) && isFull(message)) {
                    behind.add(watch);
                } else {
                    queue(watch);
                }
            }
            case SILENT -> {
                LOG.info(
                        "event=watcher-silent peer={} millis={}",
                        watch.peer().remoteAddress(),
                        limits.answerMax().toMillis());
                ports.meters().watchMessage(WatchMessage.UNANSWERED);
                watch.undelivered();
                watch.peer().closeAfterReplies();
            }
            case UNKNOWN -> watch.undelivered(); // the next poll tries again, if the connection is still open
        }
    }

    @SuppressWarnings("ReferenceEquality") // another watch may have taken its number
    private boolean isRegistered(Watch watch) {
        return registry.find(watch.peer().connectionId(), watch.number()) == watch;
    }

    private void poll() {
        long now = ports.clock().nanoTime();
        if (ports.isolated().getAsBoolean()) {
            endAndNotify(registry.all());
        }
        registry.forEach(watch -> check(watch, now));
        if (!registry.isEmpty()) {
            watchedNanos = now;
        } else if (now - watchedNanos > limits.unwatchedMax().toNanos()) {
            log.suspend();
            polling.cancel();
        }
        tasks.drain();
    }

    private void check(Watch watch, long now) {
        if (watch.isWaiting()) {
            return;
        }
        if (watch.isAhead(log) && now - watch.begunNanos() > limits.aheadMax().toNanos()) {
            watch.beginSnapshot(log); // the watcher's index is of another history, or too far ahead
        }
        queue(watch);
        if (now - watch.notifiedNanos() > heartbeatNanos(watch)) {
            due.add(watch);
        }
    }

    /** Returns from half the interval to all of it, less one poll, to spread out the heartbeats of many watches. */
    private long heartbeatNanos(Watch watch) {
        long half = limits.heartbeat().toNanos() / 2;
        return half + half / 64 * (watch.peer().connectionId() % 64) - POLL_INTERVAL.toNanos();
    }

    private void endAndNotify(Collection<Watch> watches) {
        for (Watch watch : watches) {
            end(watch);
            // The watcher must be told, because its connection stays open if a broker uses it too.
            watch.peer().ask(NotificationRound.ending(watch.number()), limits.answerMax());
        }
    }
}

package io.github.raftns.namesrv.watch;

import io.github.raftns.namesrv.command.RouteChange;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.WatchMessage;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.namesrv.view.TouchedTopics;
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
 * Tells watchers which routes have changed, each on its own connection and when it is ready: a watcher that is slow
 * hears less often, of more at once, and costs nobody else anything.
 *
 * <p>All state belongs to the one thread of {@link Ports#thread}. The apply thread, event loops and the answers of
 * watchers leave their news in an {@link TaskQueue}.
 */
public final class WatchManager {
    /** How often it looks for watches that need a beat, or were left out. */
    private static final Duration LOOK = Duration.ofMillis(250);

    /** Watches with much to hear that get a message in one round, after all that have little. */
    private static final int BEHIND_OF_ROUND = 64;

    /** What a message may hold beside its first bytes before it counts twice. */
    private static final int UNIT_BYTES = 2_048;

    private static final long NANOS_OF_SECOND = Duration.ofSeconds(1).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(WatchManager.class);

    private final Ports ports;
    private final WatchLimits limits;
    private final TaskQueue inbox;
    private final AppliedChanges applied;
    private final TopicChangeLog log;
    private final WatchRegistry registry = new WatchRegistry();
    private final Set<Watch> due = new LinkedHashSet<>();
    private final Set<Watch> behind = new LinkedHashSet<>();
    private final AtomicLong weight = new AtomicLong(); // of all watches, those asked for included
    private RouteView view;
    private long nextRoundNanos;
    private long watchedNanos; // when there was a watch
    private boolean roundIsScheduled;

    /**
     * @param thread a thread of its own
     * @param isolated whether this node hears no leader, and what it tells may be old
     * @param routesChanged run whenever some did; returns at once
     */
    public record Ports(
            Timers thread,
            MonotonicClock clock,
            BooleanSupplier isolated,
            Runnable routesChanged,
            NodeMetrics meters) {}

    /** @param view what the node shows now; what follows it is told by {@link #applied} */
    public WatchManager(RouteView view, Ports ports, WatchLimits limits) {
        this.ports = ports;
        this.limits = limits;
        this.view = view;
        this.inbox = new TaskQueue(ports.thread(), this::tellThoseDue);
        this.applied = new AppliedChanges(limits.unseenMax());
        this.log = new TopicChangeLog(limits.goneMax());
        this.nextRoundNanos = ports.clock().nanoTime();
        this.watchedNanos = nextRoundNanos;
    }

    /** Begins to look after watches by itself; until the handle is cancelled. */
    public Timers.Timer start() {
        return ports.thread().every(LOOK, this::look);
    }

    // --- news; any thread

    /**
     * Apply thread, once the view after the changes is published. Returns at once.
     *
     * @param changes of whole entries, in order; not changed any more
     */
    public void applied(RouteView before, List<RouteChange> changes, RouteView after) {
        applied.add(before, changes, after);
        inbox.news(this::takeApplied);
    }

    /** Apply thread: the state is another one, and nobody knows what has changed. */
    public void reset(RouteView after) {
        applied.reset(after);
        inbox.news(this::takeApplied);
    }

    /** The connection has ended. Its event loop, as {@link #watch}. */
    public void closed(Peer peer) {
        // in line behind what the peer asked for: a watch that began after its end would never end
        inbox.request(() -> registry.ofConnection(peer.connectionId()).forEach(this::end));
    }

    /**
     * Begins a watch, in place of the one that the peer began before under this number.
     *
     * @param topics null for all
     * @param afterIndex the watcher knows every change up to it; 0 = it knows nothing
     * @param reply called once, before the watcher is told anything
     */
    public void watch(Peer peer, long number, Set<TopicName> topics, long afterIndex, Consumer<Response> reply) {
        int asked = 1 + (topics == null ? 0 : topics.size());
        if (asked > limits.topicsOfWatch() + 1) {
            reply.accept(Response.error(
                    ResponseCode.SYSTEM_ERROR,
                    "a watch may name " + limits.topicsOfWatch() + " topics; watch all instead"));
        } else if (weight.addAndGet(asked) > limits.topicsMax()) {
            weight.addAndGet(-asked);
            reply.accept(FrameworkReplies.busy());
        } else {
            inbox.request(() -> reply.accept(begin(peer, number, topics, afterIndex, asked)));
        }
    }

    /** Ends a watch, if there is one. */
    public void end(Peer peer, long number, Consumer<Response> reply) {
        inbox.request(() -> {
            Watch watch = registry.find(peer.connectionId(), number);
            if (watch != null) {
                end(watch);
            }
            reply.accept(Response.ok());
        });
    }

    /** Names that are watched, each watch counted as one more. */
    public long weight() {
        return weight.get();
    }

    // --- the one thread

    private void takeApplied() {
        AppliedChanges.Applied taken = applied.take();
        if (taken == null) {
            return;
        }
        view = taken.after();
        long index = view.at().index().value();
        long before = log.end();
        if (taken.before() == null) {
            if (!log.isResting()) {
                log.restart(index, view.routedTopics());
            }
            registry.forEach(watch -> touched(watch, before));
            return;
        }
        log.advance(index);
        Set<TopicName> touched = TouchedTopics.between(taken.before(), taken.changes(), view);
        if (!touched.isEmpty()) {
            ports.routesChanged().run();
        }
        if (log.isResting()) {
            return;
        }
        for (TopicName topic : touched) {
            log.touch(topic, view.hasRoute(topic));
            registry.of(topic).forEach(watch -> touched(watch, before));
        }
        registry.ofAllTopics().forEach(this::queue);
    }

    private void touched(Watch watch, long before) {
        watch.touched(before);
        queue(watch);
    }

    private Response begin(Peer peer, long number, Set<TopicName> topics, long afterIndex, int asked) {
        Watch replaced = registry.find(peer.connectionId(), number);
        if (replaced != null) {
            end(replaced);
        }
        Response refusal = refusal(peer);
        if (refusal != null) {
            weight.addAndGet(-asked);
            return refusal;
        }
        List<TopicName> named = topics == null ? null : registry.known(topics);
        Watch watch = new Watch(peer, number, named, ports.clock().nanoTime());
        registry.add(watch);
        if (log.isResting()) {
            log.restart(view.at().index().value(), view.routedTopics());
        }
        watch.begin(log, afterIndex);
        queue(watch);
        WatchReply reply = WatchReply.newBuilder()
                .setIndex(log.index())
                .setBeatMillis((int) limits.beat().toMillis())
                .build();
        return Response.ok(EncodedBody.owning(reply.toByteArray()));
    }

    private Response refusal(Peer peer) {
        if (ports.isolated().getAsBoolean()) {
            return Response.error(ResponseCode.BEHIND, "this node hears no leader");
        }
        return registry.watchesOf(peer.connectionId()) < limits.watchesOfConnection()
                ? null
                : Response.error(
                        ResponseCode.SYSTEM_ERROR,
                        "this connection has " + limits.watchesOfConnection() + " watches, the most there may be");
    }

    private void end(Watch watch) {
        registry.remove(watch);
        due.remove(watch);
        behind.remove(watch);
        weight.addAndGet(-watch.weight());
    }

    /** Once its turn has come, it is told what there is then. */
    private void queue(Watch watch) {
        if (!watch.isAhead(log) && watch.isDue(log) && !behind.contains(watch)) {
            due.add(watch);
        }
    }

    private void tellThoseDue() {
        if (due.isEmpty() && behind.isEmpty()) {
            return;
        }
        long pause = nextRoundNanos - ports.clock().nanoTime();
        if (pause > 0) {
            if (!roundIsScheduled) {
                roundIsScheduled = true;
                ports.thread().after(Duration.ofNanos(pause), () -> {
                    roundIsScheduled = false;
                    inbox.turn();
                });
            }
            return;
        }
        NotificationRound round = new NotificationRound(view);
        long units = tellAll(due, due.size(), round) + tellAll(behind, BEHIND_OF_ROUND, round);
        nextRoundNanos = ports.clock().nanoTime() + units * NANOS_OF_SECOND / limits.messagesOfSecond();
    }

    /** @return how much was told */
    private long tellAll(Set<Watch> waiting, int max, NotificationRound round) {
        long units = 0;
        Iterator<Watch> next = waiting.iterator();
        for (int told = 0; told < max && next.hasNext(); told++) {
            Watch watch = next.next();
            next.remove();
            units += watch.isWaiting() ? 0 : tell(watch, round);
        }
        return units;
    }

    private long tell(Watch watch, NotificationRound round) {
        Watch.Message message =
                watch.tell(log, limits.topicsOfMessage(), ports.clock().nanoTime());
        OutgoingRequest request = round.request(watch.number(), message);
        ports.meters().watchMessage(kind(message));
        if (message.oneway()) {
            watch.peer().tell(request);
        } else {
            watch.peer()
                    .ask(request, limits.answerMax())
                    .thenAccept(answer -> heard(message, () -> answered(watch, message, answer)));
        }
        return 1L + request.body().length() / UNIT_BYTES;
    }

    /** Ten thousand answers at once are one piece of work; but who is being told a long list waits for the rest of it. */
    private void heard(Watch.Message message, Runnable answered) {
        if (isFull(message)) {
            inbox.news(answered);
        } else {
            inbox.unhurriedNews(answered);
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
        if (!isStanding(watch)) {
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
                watch.unsaid();
                watch.peer().closeAfterReplies();
            }
            case UNKNOWN -> watch.unsaid(); // the next look tries again, if the connection still stands
        }
    }

    @SuppressWarnings("ReferenceEquality") // another watch may have taken its number
    private boolean isStanding(Watch watch) {
        return registry.find(watch.peer().connectionId(), watch.number()) == watch;
    }

    private void look() {
        long now = ports.clock().nanoTime();
        if (ports.isolated().getAsBoolean()) {
            sendAway(registry.all());
        }
        registry.forEach(watch -> lookAfter(watch, now));
        if (!registry.isEmpty()) {
            watchedNanos = now;
        } else if (now - watchedNanos > limits.unwatchedMax().toNanos()) {
            log.rest();
        }
        inbox.turn();
    }

    private void lookAfter(Watch watch, long now) {
        if (watch.isWaiting()) {
            return;
        }
        if (watch.isAhead(log) && now - watch.begunNanos() > limits.aheadMax().toNanos()) {
            watch.beginAnew(log); // it knows another history, or one that this node will not have soon
        }
        queue(watch);
        if (now - watch.toldNanos() > beatNanos(watch)) {
            due.add(watch);
        }
    }

    /** Between a half and the whole: watches that were told something together do not stay together. */
    private long beatNanos(Watch watch) {
        long half = limits.beat().toNanos() / 2;
        return half + half / 64 * (watch.peer().connectionId() % 64) - LOOK.toNanos();
    }

    private void sendAway(Collection<Watch> watches) {
        for (Watch watch : watches) {
            end(watch);
            // a connection that stays, as a broker speaks on it, too
            watch.peer().ask(NotificationRound.ending(watch.number()), limits.answerMax());
        }
    }
}

package io.github.raftns.client.watch;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.client.cluster.Backoff;
import io.github.raftns.client.cluster.Connections;
import io.github.raftns.client.cluster.DedicatedConnection;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.TopicChange;
import io.github.raftns.rpc.wire.WatchEnd;
import io.github.raftns.rpc.wire.WatchReply;
import io.github.raftns.rpc.wire.WatchRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the one watch that this client has at a node, on behalf of all local watches. After any failure it
 * schedules another attempt, which resumes after the last index received.
 *
 * <pre>
 * state       leaves when                                              to
 * IDLE        somebody watches                                         SEARCHING
 * SEARCHING   a node is connected to                                   WATCHING
 *             none is                                                  BACKOFF
 * WATCHING    the connection ends, the node ends the watch, refuses    BACKOFF
 *             one, or misses two keepalives
 * BACKOFF     the delay is up                                          SEARCHING
 * any         nobody watches any more                                  IDLE
 * </pre>
 *
 * <p>Any thread. It is guarded by its own lock, and neither sends nor calls its listener while holding it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // callbacks handle the outcomes
final class WatchStream {
    /** The first delay is at most 50 ms, and none exceeds 6.4 s. */
    static final Backoff BACKOFF = new Backoff(Duration.ofMillis(40), 7);

    /** The timeout of one search for a node. Another search follows after a backoff. */
    private static final Duration SEARCH = Duration.ofSeconds(5);

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);

    /** How often the node's silence is checked. */
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** The most topics that a node accepts in a watch. With more, or too long names, the client watches all topics. */
    static final int TOPICS_MAX = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(WatchStream.class);

    private final Connections connections;
    private final Timers timers;
    private final MonotonicClock clock;
    private final Listener listener;

    // guarded by this
    private Wanted wanted = new Wanted(0, Set.of());
    private int failures; // in a row
    private Link link; // null while idle or backing off
    private boolean backingOff;
    private long index; // all changes up to it were delivered, for the topics of snapshotOf
    private long snapshotOf; // the Wanted.number of the last complete snapshot
    private long watches; // the number of the latest watch request

    /** Receives what the node pushes. Called on event loops, one call at a time for each connection; must not block. */
    interface Listener {
        /** @param tags of topics that have changed; empty where there is no route any more */
        void changed(long index, Map<TopicName, String> tags);

        /**
         * @param tags of all topics that are watched and have a route
         * @param gap whether changes may have been missed since an earlier snapshot of these topics
         * @param wanted the number from {@link #want} that this snapshot was requested for
         */
        void snapshot(long index, Map<TopicName, String> tags, boolean gap, long wanted);
    }

    /**
     * @param number grows whenever topics may have been added, since those need a snapshot
     * @param topics null for all
     */
    private record Wanted(long number, Set<TopicName> topics) {
        boolean isNothing() {
            return topics != null && topics.isEmpty();
        }

        boolean has(TopicName topic) {
            return topics == null || topics.contains(topic);
        }
    }

    /** One watch at a node. */
    private record NodeWatch(long watch, Wanted wanted, long after) {}

    WatchStream(Connections connections, Timers timers, MonotonicClock clock, Listener listener) {
        this.connections = connections;
        this.timers = timers;
        this.clock = clock;
        this.listener = listener;
    }

    /**
     * Sets the topics to watch. The next call of {@link #advance} sends them to the node.
     *
     * @param topics null for all
     * @param more whether there may be some that were not watched before
     * @return a number that grows; a snapshot of this or a higher one has all these topics
     */
    synchronized long want(Set<TopicName> topics, boolean more) {
        wanted = new Wanted(wanted.number() + (more ? 1 : 0), topics);
        return wanted.number();
    }

    /** Closes the connection if nothing is watched. Otherwise it connects to a node, or sends the wanted topics. */
    void advance() {
        Link current;
        boolean search = false;
        boolean idle;
        synchronized (this) {
            idle = wanted.isNothing();
            if (!idle && link == null && !backingOff) {
                link = new Link();
                search = true;
            }
            current = link;
            if (idle) {
                link = null;
            }
        }
        if (current == null) {
            return;
        }
        if (idle) {
            current.close();
        } else if (search) {
            current.search();
        } else {
            current.ask();
        }
    }

    /** Drops the position and the connection, because they belong to a cluster that was replaced. */
    void startAnew() {
        Link former;
        synchronized (this) {
            index = 0;
            former = link;
            if (former != null) {
                former.asked = null;
            }
        }
        if (former != null) {
            former.close();
        }
    }

    /** Abandons a node that has been silent for too long. To be called every {@link #CHECK_INTERVAL}. */
    void checkTimeout() {
        Link current;
        synchronized (this) {
            current = link;
        }
        if (current != null) {
            current.checkTimeout();
        }
    }

    @SuppressWarnings("ReferenceEquality") // links are compared by identity
    private void lost(Link gone, String reason) {
        Duration pause;
        synchronized (this) {
            if (link != gone) {
                return;
            }
            link = null;
            backingOff = true;
            pause = BACKOFF.delay(failures++);
        }
        LOG.debug("the watch goes on in {} ms: {}", pause.toMillis(), reason);
        timers.after(pause, () -> {
            synchronized (this) {
                backingOff = false;
            }
            advance();
        });
    }

    /** Holds the state of one connection, from the search for a node until the connection is lost. */
    private final class Link {
        // guarded by WatchStream.this
        private DedicatedConnection connection;
        private NodeWatch asked; // the latest watch request
        private boolean asking;
        private Map<TopicName, String> snapshot; // the parts so far; null when none is being received
        private long receivedNanos;
        private long silenceNanosMax;

        void search() {
            connections.open(Connections.Target.HEALTHY, SEARCH).whenComplete((found, fault) -> {
                if (fault == null) {
                    begin(found);
                } else {
                    lost(this, fault.toString());
                }
            });
        }

        private void begin(DedicatedConnection found) {
            boolean wantedStill;
            synchronized (WatchStream.this) {
                wantedStill = link == this;
                connection = found;
                silenceNanosMax = ASK_TIMEOUT.multipliedBy(2).toNanos(); // until the node gives its keepalive interval
                receivedNanos = clock.nanoTime();
            }
            if (!wantedStill) {
                found.close();
                return;
            }
            found.answerBy(RequestCode.ROUTES_CHANGED, this::answer);
            found.lost().thenAccept(reason -> lost(this, reason));
            ask();
        }

        /**
         * Sends the wanted topics to the node. One request is in flight at a time, and none while a snapshot is
         * incomplete: each request starts a new snapshot, so a client that starts many watches would never receive a
         * whole one.
         */
        void ask() {
            NodeWatch before;
            NodeWatch next;
            Set<TopicName> topics;
            synchronized (WatchStream.this) {
                if (connection == null || asking || link != this || awaitsSnapshot()) {
                    return;
                }
                before = asked;
                topics = wanted.topics() == null || wanted.topics().size() > TOPICS_MAX ? Set.of() : wanted.topics();
                watches++;
                asked = new NodeWatch(watches, wanted, snapshotOf == wanted.number() ? index : 0);
                asking = true;
                snapshot = null;
                next = asked;
            }
            WatchRequest.Builder request =
                    WatchRequest.newBuilder().setWatch(next.watch()).setAfterIndex(next.after());
            topics.forEach(topic -> request.addTopics(topic.value()));
            if (request.build().getSerializedSize() > NativeRequest.bodyBytesMax(RequestCode.WATCH)) {
                request.clearTopics();
            }
            send(RequestCode.WATCH, request.build().toByteArray())
                    .whenComplete((reply, fault) -> asked(next, before, reply, fault));
        }

        private boolean awaitsSnapshot() {
            return asked != null
                    && asked.after() == 0
                    && snapshotOf != asked.wanted().number();
        }

        private CompletableFuture<IncomingResponse> send(int code, byte[] body) {
            TreeMap<String, String> fields = new TreeMap<>();
            fields.put(ExtensionFields.REQUEST, "1"); // the reply then has a stamp, which shows the node's health
            return connection.send(OutgoingRequest.of(code, fields, EncodedBody.owning(body)), ASK_TIMEOUT);
        }

        private void asked(NodeWatch next, NodeWatch before, IncomingResponse reply, Throwable fault) {
            if (fault != null || !reply.isSuccess()) {
                leave("it did not start the watch: "
                        + (fault != null ? fault : "code " + reply.code() + " " + reply.remark()));
                return;
            }
            boolean again;
            synchronized (WatchStream.this) {
                asking = false;
                silenceNanosMax =
                        keepalive(reply).multipliedBy(2).plus(ASK_TIMEOUT).toNanos();
                again = !wanted.equals(next.wanted());
            }
            if (before != null) {
                send(
                        RequestCode.END_WATCH,
                        WatchEnd.newBuilder().setWatch(before.watch()).build().toByteArray());
            }
            if (again) {
                advance();
            }
        }

        private static Duration keepalive(IncomingResponse reply) {
            try {
                return Duration.ofMillis(
                        WatchReply.parseFrom(reply.body().buffer()).getKeepaliveMillis());
            } catch (InvalidProtocolBufferException unreadable) {
                return ASK_TIMEOUT;
            }
        }

        // --- what the node pushes; event loop

        private CompletionStage<Response> answer(IncomingRequest request) {
            try {
                onPush(RoutesChanged.parseFrom(request.body().buffer()));
                return CompletableFuture.completedFuture(Response.ok());
            } catch (InvalidProtocolBufferException unreadable) {
                return CompletableFuture.failedFuture(unreadable);
            }
        }

        private void onPush(RoutesChanged message) {
            Map<TopicName, String> tags = new HashMap<>();
            boolean whole;
            boolean gap;
            long upTo;
            long wantedThen;
            boolean behind;
            boolean again;
            synchronized (WatchStream.this) {
                receivedNanos = clock.nanoTime();
                if (link != this || asked == null || message.getWatch() != asked.watch()) {
                    return; // of a watch that another one has replaced
                }
                if (message.getReset()) {
                    snapshot = new HashMap<>();
                }
                whole = snapshot != null;
                Map<TopicName, String> into = whole ? snapshot : tags;
                for (TopicChange change : message.getChangesList()) {
                    TopicName topic = new TopicName(change.getTopic());
                    if (!wanted.has(topic)) {
                        continue; // a watch of all topics also pushes unwanted ones
                    }
                    if (whole && change.getTag().isEmpty()) {
                        into.remove(topic);
                    } else {
                        into.put(topic, change.getTag());
                    }
                }
                // a snapshot from a node that is behind would roll back the existing watches
                behind = whole && !message.getMore() && asked.after() == 0 && message.getIndex() < index;
                if (message.getMore() || message.getEnded() || behind) {
                    whole = false;
                    upTo = index;
                } else {
                    upTo = whole ? message.getIndex() : Math.max(index, message.getIndex());
                    index = upTo;
                }
                wantedThen = asked.wanted().number();
                gap = snapshotOf == wantedThen; // these topics have had a snapshot before
                if (whole) {
                    tags = snapshot;
                    snapshot = null;
                    snapshotOf = wantedThen;
                }
                again = whole && !wanted.equals(asked.wanted());
                if (!behind) {
                    failures = 0;
                }
            }
            if (message.getEnded()) {
                leave("it has no contact with a leader");
            } else if (behind) {
                leave("it is behind the last index received");
            } else if (whole) {
                listener.snapshot(upTo, tags, gap, wantedThen);
                if (again) {
                    advance();
                }
            } else if (!tags.isEmpty() || !message.getMore()) {
                listener.changed(upTo, tags);
            }
        }

        // --- closing

        void checkTimeout() {
            boolean silent;
            synchronized (WatchStream.this) {
                silent = connection != null && clock.nanoTime() - receivedNanos > silenceNanosMax;
            }
            if (silent) {
                String reason = "it sends neither changes nor keepalives";
                connection.abandon(reason); // other calls avoid the node too, until it answers a probe
                leave(reason);
            }
        }

        private void leave(String reason) {
            connection.close();
            lost(this, reason);
        }

        void close() {
            DedicatedConnection open;
            synchronized (WatchStream.this) {
                open = connection;
            }
            if (open != null) {
                open.close();
            }
        }
    }
}

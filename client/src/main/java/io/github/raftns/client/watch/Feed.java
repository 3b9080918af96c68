package io.github.raftns.client.watch;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.client.cluster.Connections;
import io.github.raftns.client.cluster.DedicatedConnection;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.Marker;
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
 * The one watch that this client has at a node, for all who watch here. Whatever becomes of the node, the next attempt is
 * scheduled, and goes on after the last index that was heard.
 *
 * <pre>
 * state       leaves when                                              to
 * IDLE        somebody watches                                         SEARCHING
 * SEARCHING   a node is connected to                                   WATCHING
 *             none is                                                  RESTING
 * WATCHING    the connection ends, the node ends the watch, refuses    RESTING
 *             one, or says nothing for more than two beats
 * RESTING     the rest is over                                         SEARCHING
 * any         nobody watches any more                                  IDLE
 * </pre>
 *
 * <p>Any thread; guarded by itself, and nothing is sent or told while it is held.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what comes of it is looked at where it matters
final class Feed {
    /** Of one search for a node; another follows. */
    private static final Duration SEARCH = Duration.ofSeconds(5);

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);

    /** How often it looks whether the node still speaks. */
    static final Duration LOOK = Duration.ofSeconds(1);

    /** A node takes no longer list; with more, all topics are watched. */
    static final int TOPICS_MAX = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(Feed.class);

    private final Connections connections;
    private final Timers timers;
    private final MonotonicClock clock;
    private final Audience audience;
    private final Backoff rest = new Backoff();

    // guarded by this
    private Wanted wanted = new Wanted(0, Set.of());
    private Link link; // null while idle or resting
    private boolean resting;
    private long index; // everything up to it was told of the topics of...
    private long told; // ...the wanted of this number
    private long watches; // numbers given to watches

    /** Who is told. Called on event loops, one call at a time for each connection; must not block. */
    interface Audience {
        /** @param tags of topics that have changed; empty where there is no route any more */
        void changed(long index, Map<TopicName, String> tags);

        /**
         * @param tags of all topics that are watched and have a route
         * @param gap whether what happened before is not known
         * @param wanted which {@link #want} it answers
         */
        void picture(long index, Map<TopicName, String> tags, boolean gap, long wanted);
    }

    /**
     * @param number higher whenever topics came that were not watched before: their picture is to be told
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
    private record Asked(long watch, Wanted wanted, long after) {}

    Feed(Connections connections, Timers timers, MonotonicClock clock, Audience audience) {
        this.connections = connections;
        this.timers = timers;
        this.clock = clock;
        this.audience = audience;
    }

    /**
     * From now on these are to be watched; {@link #goOn} sees to it.
     *
     * @param topics null for all
     * @param more whether there may be some that were not watched before
     * @return a number that grows; a picture of this or a higher one has all these topics
     */
    synchronized long want(Set<TopicName> topics, boolean more) {
        wanted = new Wanted(wanted.number() + (more ? 1 : 0), topics);
        return wanted.number();
    }

    /** Does whatever is to be done next. */
    void goOn() {
        Link current;
        boolean search = false;
        boolean idle;
        synchronized (this) {
            idle = wanted.isNothing();
            if (!idle && link == null && !resting) {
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

    /** What was heard so far is another cluster's; what its node may still say is not listened to. */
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

    /** Looks whether the node still speaks; to be called every {@link #LOOK}. */
    void look() {
        Link current;
        synchronized (this) {
            current = link;
        }
        if (current != null) {
            current.look();
        }
    }

    @SuppressWarnings("ReferenceEquality") // each link is one of its kind
    private void lost(Link gone, String reason) {
        Duration pause;
        synchronized (this) {
            if (link != gone) {
                return;
            }
            link = null;
            resting = true;
            pause = rest.next();
        }
        LOG.debug("the watch goes on in {} ms: {}", pause.toMillis(), reason);
        timers.after(pause, () -> {
            synchronized (this) {
                resting = false;
            }
            goOn();
        });
    }

    /** From the search for a node to the loss of it. */
    private final class Link {
        // guarded by the feed
        private DedicatedConnection connection;
        private Asked asked; // the last one
        private boolean asking;
        private Map<TopicName, String> picture; // as far as it was told; null when none is under way
        private long heardNanos;
        private long silenceNanosMax;

        void search() {
            connections.open(Connections.Target.WELL, SEARCH).whenComplete((found, fault) -> {
                if (fault == null) {
                    begin(found);
                } else {
                    lost(this, fault.toString());
                }
            });
        }

        private void begin(DedicatedConnection found) {
            boolean wantedStill;
            synchronized (Feed.this) {
                wantedStill = link == this;
                connection = found;
                silenceNanosMax = ASK_TIMEOUT.multipliedBy(2).toNanos(); // until the node says how often it speaks
                heardNanos = clock.nanoTime();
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
         * The node is to watch what is wanted now; one question at a time, and none while a picture is still to be told: as
         * each begins a new one, whoever begins many watches would never see any to its end.
         */
        void ask() {
            Asked before;
            Asked next;
            Set<TopicName> topics;
            synchronized (Feed.this) {
                if (connection == null || asking || link != this || awaitsPicture()) {
                    return;
                }
                before = asked;
                topics = wanted.topics() == null || wanted.topics().size() > TOPICS_MAX ? Set.of() : wanted.topics();
                watches++;
                asked = new Asked(watches, wanted, told == wanted.number() ? index : 0);
                asking = true;
                picture = null;
                next = asked;
            }
            WatchRequest.Builder request =
                    WatchRequest.newBuilder().setWatch(next.watch()).setAfterIndex(next.after());
            topics.forEach(topic -> request.addTopics(topic.value()));
            send(RequestCode.WATCH, request.build().toByteArray())
                    .whenComplete((reply, fault) -> asked(next, before, reply, fault));
        }

        private boolean awaitsPicture() {
            return asked != null && asked.after() == 0 && told != asked.wanted().number();
        }

        private CompletableFuture<IncomingResponse> send(int code, byte[] body) {
            TreeMap<String, String> fields = new TreeMap<>();
            fields.put(Marker.REQUEST, "1"); // the answer tells the client how the node is
            return connection.send(OutgoingRequest.of(code, fields, EncodedBody.owning(body)), ASK_TIMEOUT);
        }

        private void asked(Asked next, Asked before, IncomingResponse reply, Throwable fault) {
            if (fault != null || !reply.isSuccess()) {
                leave("it begins no watch: " + (fault != null ? fault : "code " + reply.code() + " " + reply.remark()));
                return;
            }
            boolean again;
            synchronized (Feed.this) {
                asking = false;
                silenceNanosMax = beat(reply).multipliedBy(2).plus(ASK_TIMEOUT).toNanos();
                again = !wanted.equals(next.wanted());
            }
            if (before != null) {
                send(
                        RequestCode.END_WATCH,
                        WatchEnd.newBuilder().setWatch(before.watch()).build().toByteArray());
            }
            if (again) {
                goOn();
            }
        }

        private static Duration beat(IncomingResponse reply) {
            try {
                return Duration.ofMillis(
                        WatchReply.parseFrom(reply.body().buffer()).getBeatMillis());
            } catch (InvalidProtocolBufferException unreadable) {
                return ASK_TIMEOUT;
            }
        }

        // --- what the node tells; event loop

        private CompletionStage<Response> answer(IncomingRequest request) {
            try {
                hear(RoutesChanged.parseFrom(request.body().buffer()));
                return CompletableFuture.completedFuture(Response.ok());
            } catch (InvalidProtocolBufferException unreadable) {
                return CompletableFuture.failedFuture(unreadable);
            }
        }

        private void hear(RoutesChanged message) {
            Map<TopicName, String> tags = new HashMap<>();
            boolean whole;
            boolean gap;
            long upTo;
            long wantedThen;
            boolean behind;
            boolean again;
            synchronized (Feed.this) {
                heardNanos = clock.nanoTime();
                if (link != this || asked == null || message.getWatch() != asked.watch()) {
                    return; // of a watch that another one has replaced
                }
                if (message.getReset()) {
                    picture = new HashMap<>();
                }
                whole = picture != null;
                Map<TopicName, String> into = whole ? picture : tags;
                for (TopicChange change : message.getChangesList()) {
                    TopicName topic = new TopicName(change.getTopic());
                    if (!wanted.has(topic)) {
                        continue; // costs no memory, however many there are
                    }
                    if (whole && change.getTag().isEmpty()) {
                        into.remove(topic);
                    } else {
                        into.put(topic, change.getTag());
                    }
                }
                // of others than those who know nothing yet it would take back what they were told
                behind = whole && !message.getMore() && asked.after() == 0 && message.getIndex() < index;
                if (message.getMore() || message.getEnded() || behind) {
                    whole = false;
                    upTo = index;
                } else {
                    upTo = whole ? message.getIndex() : Math.max(index, message.getIndex());
                    index = upTo;
                }
                wantedThen = asked.wanted().number();
                gap = told == wantedThen; // there was a picture of them before
                if (whole) {
                    tags = picture;
                    picture = null;
                    told = wantedThen;
                }
                again = whole && !wanted.equals(asked.wanted());
                if (!behind) {
                    rest.over();
                }
            }
            if (message.getEnded()) {
                leave("it hears no leader");
            } else if (behind) {
                leave("it is behind what was heard before");
            } else if (whole) {
                audience.picture(upTo, tags, gap, wantedThen);
                if (again) {
                    goOn();
                }
            } else if (!tags.isEmpty() || !message.getMore()) {
                audience.changed(upTo, tags);
            }
        }

        // --- the end

        void look() {
            boolean silent;
            synchronized (Feed.this) {
                silent = connection != null && clock.nanoTime() - heardNanos > silenceNanosMax;
            }
            if (silent) {
                String reason = "it tells its watchers nothing";
                connection.abandon(reason); // and so does whoever else asks it here, until it answers again
                leave(reason);
            }
        }

        private void leave(String reason) {
            connection.close();
            lost(this, reason);
        }

        void close() {
            DedicatedConnection open;
            synchronized (Feed.this) {
                open = connection;
            }
            if (open != null) {
                open.close();
            }
        }
    }
}

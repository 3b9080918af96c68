package io.github.raftns.namesrv.server.addresses;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the members that clients should use. Every member, this one included, is asked for its status each second. A
 * status is valid for {@link #FRESH}, so a member that hangs, is partitioned or has closed its client port is off the
 * list within that time. One that only refuses new connections stays up to {@link StatusProbe#REDIAL} longer.
 *
 * <p>Most clusters have no client that reads the list. Until one does, a healthy member is asked only when its status is
 * about to expire, which is every other second.
 *
 * <p>If few members look healthy, this node may be the one that is partitioned. So the list is the first of these sets
 * that holds a majority of the cluster:
 *
 * <pre>
 * 1. members that answer and follow a leader
 * 2. members that answer (there is no leader, or only some reach it)
 * 3. all members, which is no worse than a fixed list
 * </pre>
 *
 * <p>Any thread; reading is cheap.
 */
public final class AddressList {
    /** How long a member's status is valid, and how old its last contact with a leader may be. */
    public static final Duration FRESH = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(AddressList.class);
    /** How often members are polled. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** A poll is skipped only if the next one would have this long for its response before the status expires. */
    private static final Duration RESPONSE_MARGIN = Duration.ofMillis(400);

    /** The list counts as in use for this long after it was read. Stock clients read it every two minutes. */
    static final Duration IN_USE = Duration.ofMinutes(5);

    private final Supplier<List<Member>> members;
    private final MemberProbe probe;
    private final MonotonicClock clock;
    private final Map<NodeId, Sample> samples = new ConcurrentHashMap<>();
    private volatile long inUseUntilNanos;
    private String announced; // used only on the timer thread

    /** @param askedNanos read before the request was sent, so the status is at least that new */
    private record Sample(MemberStatus status, long askedNanos) {
        boolean isReady(long now) {
            return status.ready() && now - askedNanos <= FRESH.toNanos();
        }

        boolean followsLeader(long now) {
            return status.leaderAgeMillis() >= 0
                    && now
                                    - askedNanos
                                    + Duration.ofMillis(status.leaderAgeMillis())
                                            .toNanos()
                            <= FRESH.toNanos();
        }

        Sample orNewer(Sample other) {
            return other.askedNanos - askedNanos > 0 ? other : this;
        }
    }

    /** @param members supplies the current members, this node included */
    public AddressList(Supplier<List<Member>> members, MemberProbe probe, MonotonicClock clock) {
        this.members = members;
        this.probe = probe;
        this.clock = clock;
        this.inUseUntilNanos = clock.nanoTime();
    }

    /** Starts polling; the handle stops it. */
    public Timers.Timer start(Timers timers) {
        return timers.every(INTERVAL, this::poll);
    }

    /** Returns the list for stock clients, {@code host:port;host:port}, in configuration order. It is never empty. */
    public String text() {
        inUseUntilNanos = clock.nanoTime() + IN_USE.toNanos();
        return text(listed());
    }

    public int size() {
        return listed().size();
    }

    private void poll() {
        for (Member member : members.get()) {
            long asked = clock.nanoTime();
            if (maySkip(member, asked)) {
                continue;
            }
            probe.ask(member, TIMEOUT)
                    .thenAccept(answer -> answer.ifPresent(
                            sample -> samples.merge(member.id(), new Sample(sample, asked), Sample::orNewer)));
        }
        announce();
    }

    private boolean maySkip(Member member, long now) {
        Sample sample = samples.get(member.id());
        long nextResponse = now + INTERVAL.plus(RESPONSE_MARGIN).toNanos();
        return now - inUseUntilNanos >= 0
                && sample != null
                && sample.isReady(nextResponse)
                && sample.followsLeader(nextResponse);
    }

    private void announce() {
        String now = text(listed());
        if (!now.equals(announced)) {
            announced = now;
            LOG.info(
                    "event=address-list listed={} members={}",
                    now,
                    members.get().size());
        }
    }

    private List<Member> listed() {
        long now = clock.nanoTime();
        List<Member> all = members.get();
        Map<NodeId, Sample> latest = new HashMap<>(samples); // one snapshot for both filters
        List<Member> ready = only(all, latest, sample -> sample.isReady(now));
        List<Member> following = only(ready, latest, sample -> sample.followsLeader(now));
        if (isMajority(following, all)) {
            return following;
        }
        return isMajority(ready, all) ? ready : all;
    }

    private static List<Member> only(List<Member> from, Map<NodeId, Sample> latest, Predicate<Sample> test) {
        return from.stream()
                .filter(member -> latest.containsKey(member.id()) && test.test(latest.get(member.id())))
                .toList();
    }

    private static boolean isMajority(List<Member> some, List<Member> all) {
        return some.size() > all.size() / 2;
    }

    private static String text(List<Member> members) {
        return members.stream().map(member -> member.remoting().toString()).collect(Collectors.joining(";"));
    }

    /** Asks a member for its status. Any thread; never blocks. */
    @FunctionalInterface
    public interface MemberProbe {
        /**
         * Sends one status request.
         *
         * @param timeout for connecting and answering together
         * @return empty if the member cannot be reached or does not reply in time. Never completes exceptionally
         */
        CompletionStage<Optional<MemberStatus>> ask(Member member, Duration timeout);
    }
}

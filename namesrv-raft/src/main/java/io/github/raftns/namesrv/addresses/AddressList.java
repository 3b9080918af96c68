package io.github.raftns.namesrv.addresses;

import io.github.raftns.namesrv.leadership.Member;
import io.github.raftns.namesrv.leadership.NodeId;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members that clients should be sent to. Every member, this one too, is asked each second how it is; what it
 * said holds for {@link #FRESH}, so one that hangs, is cut off or has shut its door is off the list within that time;
 * one that only takes no new connections, {@link StatusProbe#REDIAL} later.
 *
 * <p>Few well members may mean that the others are ill, or that this node is the one that is cut off. So only more than
 * half of the cluster make a list, of the first kind that has so many:
 * <ol>
 *   <li>members that answer and follow a leader;
 *   <li>members that answer (no leader is there at the moment, or only some hear it);
 *   <li>all: whoever reads the list is then no worse off than with a fixed one.
 * </ol>
 *
 * <p>Any thread; reading costs nothing.
 */
public final class AddressList {
    /** How long the word of a member holds, and how old its leader's may be. */
    public static final Duration FRESH = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(AddressList.class);
    /** Of the questions. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Supplier<List<Member>> members;
    private final MemberProbe probe;
    private final MonotonicClock clock;
    private final Map<NodeId, Sample> samples = new ConcurrentHashMap<>();
    private String announced; // of the timer thread

    /** @param askedNanos before the question was sent: what was said is at least as new */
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

    /** @param members of the cluster as it is now, this node too */
    public AddressList(Supplier<List<Member>> members, MemberProbe probe, MonotonicClock clock) {
        this.members = members;
        this.probe = probe;
        this.clock = clock;
    }

    /** Begins to ask; the handle ends it. */
    public Timers.Timer start(Timers timers) {
        return timers.every(INTERVAL, this::poll);
    }

    /** In the form that stock clients read: {@code host:port;host:port}, in the order of the configuration; never empty. */
    public String text() {
        return text(listed());
    }

    /** How many members are on the list. */
    public int size() {
        return listed().size();
    }

    private void poll() {
        for (Member member : members.get()) {
            long asked = clock.nanoTime();
            probe.ask(member, TIMEOUT)
                    .thenAccept(answer -> answer.ifPresent(
                            word -> samples.merge(member.id(), new Sample(word, asked), Sample::orNewer)));
        }
        announce();
    }

    private void announce() {
        String now = text();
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
        Map<NodeId, Sample> words = new HashMap<>(samples); // one state for both questions
        List<Member> ready = only(all, words, word -> word.isReady(now));
        List<Member> following = only(ready, words, word -> word.followsLeader(now));
        if (isMajority(following, all)) {
            return following;
        }
        return isMajority(ready, all) ? ready : all;
    }

    private static List<Member> only(List<Member> from, Map<NodeId, Sample> words, Predicate<Sample> test) {
        return from.stream()
                .filter(member -> words.containsKey(member.id()) && test.test(words.get(member.id())))
                .toList();
    }

    private static boolean isMajority(List<Member> some, List<Member> all) {
        return some.size() > all.size() / 2;
    }

    private static String text(List<Member> members) {
        return members.stream().map(member -> member.remoting().toString()).collect(Collectors.joining(";"));
    }
}

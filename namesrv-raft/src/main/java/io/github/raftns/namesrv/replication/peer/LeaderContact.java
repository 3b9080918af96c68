package io.github.raftns.namesrv.replication.peer;

import io.github.raftns.namesrv.replication.leadership.LeaderAge;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Measures how stale this node may be: the time since it last exchanged messages with a leader and had applied all that
 * the leader had. Lookups use it to decide whether "no such topic" is a safe answer.
 *
 * <p>On a follower, the age counts from the sending of a heartbeat report that the leader accepted, but only once the
 * follower has reached the applied index in the reply. So a lagging follower is as stale as an isolated one. On a
 * leader it counts from the start of the last successful ReadIndex, so a paused leader shows its true age. Thread-safe.
 */
public final class LeaderContact implements LeaderAge {
    private final MonotonicClock clock;
    private final BooleanSupplier leading;
    private final Supplier<LogIndex> applied;
    private final Duration leaderGrace;
    private final AtomicReference<Contact> last = new AtomicReference<>(Contact.NEVER);

    /**
     * @param leading whether this node leads and has applied what its predecessors committed
     * @param applied gives the last index that this node's view includes
     * @param leaderGrace up to this age, a leader's last confirmed ReadIndex counts as age 0
     */
    public LeaderContact(
            MonotonicClock clock, BooleanSupplier leading, Supplier<LogIndex> applied, Duration leaderGrace) {
        this.clock = clock;
        this.leading = leading;
        this.applied = applied;
        this.leaderGrace = leaderGrace;
    }

    /** Returns the age of the last contact: empty if there has been none, and 0 on a recently confirmed leader. */
    public OptionalLong ageMillis() {
        LogIndex reached = applied.get();
        Contact known = last.updateAndGet(contact -> contact.at(reached));
        if (!known.happened()) {
            return OptionalLong.empty();
        }
        long age = TimeUnit.NANOSECONDS.toMillis(Math.max(0, clock.nanoTime() - known.atNanos()));
        return OptionalLong.of(age <= leaderGrace.toMillis() && leading.getAsBoolean() ? 0 : age);
    }

    @Override
    public long millis() {
        return ageMillis().orElse(-1);
    }

    @Override
    public boolean isBehind() {
        return last.get().at(applied.get()).ahead() != null;
    }

    /** Records a successful ReadIndex. {@code askedNanos} is the value of {@link #now} before it was requested. */
    public void confirmed(long askedNanos) {
        last.updateAndGet(contact -> contact.happened() && contact.atNanos() - askedNanos > 0
                ? contact
                : new Contact(true, askedNanos, null));
    }

    /** Returns the time, which a caller takes before it sends a heartbeat report or requests a ReadIndex. */
    public long now() {
        return clock.nanoTime();
    }

    /** Records that the leader accepted the heartbeat report sent at this time, and had applied this index. */
    void accepted(long sentNanos, LogIndex leaderIndex) {
        LogIndex reached = applied.get();
        last.updateAndGet(contact -> contact.at(reached).with(new LeaderPosition(sentNanos, leaderIndex), reached));
    }

    /** The leader's applied index in its response to the report that was sent at this time. */
    private record LeaderPosition(long sentNanos, LogIndex index) {}

    /** @param ahead the oldest leader position that this node has not reached yet, or null */
    private record Contact(boolean happened, long atNanos, LeaderPosition ahead) {
        static final Contact NEVER = new Contact(false, 0, null);

        Contact at(LogIndex reached) {
            return ahead != null && reached.compareTo(ahead.index()) >= 0
                    ? new Contact(true, ahead.sentNanos(), null)
                    : this;
        }

        Contact with(LeaderPosition position, LogIndex reached) {
            if (reached.compareTo(position.index()) >= 0) {
                return new Contact(true, position.sentNanos(), null);
            }
            return ahead == null ? new Contact(happened, atNanos, position) : this;
        }
    }
}

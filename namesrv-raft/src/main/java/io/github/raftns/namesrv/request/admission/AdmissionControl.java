package io.github.raftns.namesrv.request.admission;

import io.github.raftns.namesrv.metrics.EventCounter;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.OverloadSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Admits or rejects each request that cannot be answered directly on its event loop. Each class of requests has its own
 * permits, so a flood of registrations takes none from unregister or admin requests. A class without free permits
 * rejects at once and does not queue.
 *
 * <p>Requests that are answered directly hold no memory and need no permit: lookups, heartbeats, and registrations that
 * are known to be unchanged. A stock lookup is never rejected, because a stock producer reacts to any error by creating
 * the topic on default brokers. Brokers that are already registered have a reserve that new ones cannot use, since
 * their first registration on a connection, or one that only the leader can answer, needs a permit too.
 *
 * <p>Thread-safe; the state is one atomic counter per budget.
 */
public final class AdmissionControl {
    private final Budget registrations;
    private final Budget registrationBytes;

    private final Budget reserved;
    private final Budget reservedBytes;
    private final Budget controls;
    private final Budget controlBytes;
    private final Budget listings;
    private final Budget natives;
    private final Budget recounts;
    private final Budget reads;
    private final Budget readBytes;
    private final EventCounter readsShed;

    public AdmissionControl(AdmissionLimits limits, NodeMetrics metrics) {
        this(limits, metrics::sheds);
    }

    /** @param sheds gives the counter of the rejected requests of each class */
    public AdmissionControl(AdmissionLimits limits, Function<OverloadSource, EventCounter> sheds) {
        EventCounter registrationsShed = sheds.apply(OverloadSource.REGISTRATION);
        registrations = new Budget(limits.registrations(), registrationsShed);
        registrationBytes = new Budget(limits.registrationBytes(), registrationsShed);
        reserved = new Budget(limits.reservedRegistrations(), registrationsShed);
        reservedBytes = new Budget(limits.reservedRegistrationBytes(), registrationsShed);
        controls = new Budget(limits.controls(), sheds.apply(OverloadSource.CONTROL));
        controlBytes = new Budget(limits.retainedBytes(), () -> {}); // controls counts the rejections
        listings = new Budget(limits.listings(), sheds.apply(OverloadSource.LISTING));
        EventCounter nativesShed = sheds.apply(OverloadSource.NATIVE);
        natives = new Budget(limits.natives(), nativesShed);
        recounts = new Budget(1, nativesShed);
        readsShed = sheds.apply(OverloadSource.READ);
        reads = new Budget(limits.reads(), readsShed);
        readBytes = new Budget(limits.retainedBytes(), () -> {});
    }

    /**
     * Admits a registration that must be parsed. The permit covers one slot and the body, and grows as the topic table
     * is decoded.
     *
     * @param bodyBytes the size as received
     * @param registered whether its broker is registered already, and may use the reserve
     */
    public Optional<GrowingPermit> registration(int bodyBytes, boolean registered) {
        Growing growing = new Growing(registered);
        if (!growing.slots.grow(1) || !growing.grow(bodyBytes)) {
            growing.close();
            return Optional.empty();
        }
        return Optional.of(growing);
    }

    /**
     * Admits an unregister request or an admin write.
     *
     * @param bytes the memory that it holds while it waits for the log
     */
    public Optional<Permit> control(int bytes) {
        return controls.take(1, controlBytes, bytes);
    }

    public Optional<Permit> listing() {
        return listings.take(1);
    }

    public Optional<Permit> nativeRequest() {
        return natives.take(1);
    }

    /**
     * Admits a native request that occupies a worker for seconds. Only one is admitted at a time, so that another
     * worker stays free for registrations.
     */
    public Optional<Permit> recount() {
        return natives.take(1, recounts, 1);
    }

    /**
     * Admits a read that must wait, such as a native read until this node is fresh enough.
     *
     * @param bytes the memory that the read holds while it waits
     */
    public Optional<Permit> waitingRead(int bytes) {
        return reads.take(1, readBytes, bytes);
    }

    /** Counts a native read or watch that is rejected although a permit may be free, as when it has waited too long. */
    public void shedRead() {
        readsShed.add();
    }

    /** Holds the slot and the bytes of one registration. Used by one thread at a time; any thread may close it. */
    private final class Growing implements GrowingPermit {
        private final Share slots;
        private final Share bytes;

        private long asked;

        Growing(boolean registered) {
            this.slots = new Share(registrations, registered ? reserved : null);
            this.bytes = new Share(registrationBytes, registered ? reservedBytes : null);
        }

        @Override
        public synchronized boolean grow(long more) {
            asked += more;
            return bytes.grow(more);
        }

        @Override
        public synchronized void shrinkTo(long kept) {
            bytes.shrinkTo(kept);
        }

        @Override
        public synchronized boolean isTooLarge() {
            return asked > registrationBytes.max;
        }

        @Override
        public synchronized void close() {
            bytes.shrinkTo(0);
            slots.shrinkTo(0);
        }
    }

    /** Tracks how much one registration has taken from the common budget and from the reserve. */
    private static final class Share {
        private final Budget common;
        private final Budget reserve; // null if the registration may not use the reserve
        private long ofCommon;
        private long ofReserve;

        Share(Budget common, Budget reserve) {
            this.common = common;
            this.reserve = reserve;
        }

        boolean grow(long amount) {
            if (common.tryTake(amount)) {
                ofCommon += amount;
                return true;
            }
            if (reserve != null && reserve.tryTake(amount)) {
                ofReserve += amount;
                return true;
            }
            common.shed.add();
            return false;
        }

        void shrinkTo(long kept) {
            long keptOfCommon = Math.min(ofCommon, kept);
            long keptOfReserve = Math.min(ofReserve, kept - keptOfCommon);
            common.release(ofCommon - keptOfCommon);
            if (reserve != null) {
                reserve.release(ofReserve - keptOfReserve);
            }
            ofCommon = keptOfCommon;
            ofReserve = keptOfReserve;
        }
    }

    private static final class Budget {
        private final long max;
        private final EventCounter shed;
        private final AtomicLong taken = new AtomicLong();

        Budget(long max, EventCounter shed) {
            this.max = max;
            this.shed = shed;
        }

        Optional<Permit> take(long amount) {
            if (!tryTake(amount)) {
                shed.add();
                return Optional.empty();
            }
            return Optional.of(once(() -> release(amount)));
        }

        private static Permit once(Runnable release) {
            AtomicBoolean retained = new AtomicBoolean(true);
            return () -> {
                if (retained.compareAndSet(true, false)) {
                    release.run();
                }
            };
        }

        /** Takes from both budgets or from neither. */
        Optional<Permit> take(long amount, Budget other, long ofOther) {
            if (!other.tryTake(ofOther)) {
                shed.add();
                return Optional.empty();
            }
            Optional<Permit> own = take(amount);
            if (own.isEmpty()) {
                other.release(ofOther);
            }
            return own.map(permit -> once(() -> {
                permit.close();
                other.release(ofOther);
            }));
        }

        boolean tryTake(long amount) {
            if (amount == 0) {
                return true; // even while another thread's attempt has pushed the count over the limit
            }
            if (taken.addAndGet(amount) > max) {
                taken.addAndGet(-amount);
                return false;
            }
            return true;
        }

        void release(long amount) {
            taken.addAndGet(-amount);
        }
    }
}

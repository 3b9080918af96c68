package io.github.raftns.namesrv.admission;

import io.github.raftns.namesrv.metrics.EventCounter;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.metrics.OverloadSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Says at the door whether a request that outlives its event-loop turn may be worked on (design O1-O3). Each lane has
 * its own permits, so a storm of registrations takes none from goodbyes or administration, and a full lane sheds at
 * once instead of queueing.
 *
 * <p>What is answered inline holds nothing and needs no permit: lookups (never shed, design R5), heartbeats, and
 * renewals known to add nothing. A broker that is registered already finds some room that others cannot take: its first
 * renewal on a connection, or one that only the leader can answer, must be looked into as well. Any thread; the state is
 * one counter a lane.
 */
public final class AdmissionController {
    private final Budget registrations;
    private final Budget registrationBytes;
    private final Budget waitingBytes;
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

    public AdmissionController(AdmissionLimits limits, NodeMetrics metrics) {
        EventCounter registrationsShed = metrics.sheds(OverloadSource.REGISTRATION);
        registrations = new Budget(limits.registrations(), registrationsShed);
        registrationBytes = new Budget(limits.registrationBytes(), registrationsShed);
        reserved = new Budget(limits.reservedRegistrations(), registrationsShed);
        reservedBytes = new Budget(limits.reservedRegistrationBytes(), registrationsShed);
        waitingBytes = new Budget(limits.waitingBytes(), () -> {}); // its sender may be served without its body
        controls = new Budget(limits.controls(), metrics.sheds(OverloadSource.CONTROL));
        controlBytes = new Budget(limits.heldBytes(), () -> {}); // whoever finds none is shed as one without a place
        listings = new Budget(limits.listings(), metrics.sheds(OverloadSource.LISTING));
        EventCounter nativesShed = metrics.sheds(OverloadSource.NATIVE);
        natives = new Budget(limits.natives(), nativesShed);
        recounts = new Budget(1, nativesShed);
        readsShed = metrics.sheds(OverloadSource.READ);
        reads = new Budget(limits.reads(), readsShed);
        readBytes = new Budget(limits.heldBytes(), () -> {});
    }

    /**
     * For a registration that must be parsed: one place, and its bytes; its table's are asked for as it is unpacked.
     *
     * @param bodyBytes as received
     * @param registered whether its broker is in the table already, and may use the reserve
     */
    public Optional<GrowingPermit> registration(int bodyBytes, boolean registered) {
        return registration(new Growing(registered), bodyBytes, 0);
    }

    /** The same for one of a new broker that waits for others before it. None is too large for that. */
    public Optional<GrowingPermit> waitingRegistration(int bodyBytes) {
        return registration(new Growing(false), bodyBytes, Math.min(bodyBytes, waitingBytes.max));
    }

    private static Optional<GrowingPermit> registration(Growing growing, int bodyBytes, long waits) {
        if (!growing.enter(waits) || !growing.grow(bodyBytes)) {
            growing.close();
            return Optional.empty();
        }
        return Optional.of(growing);
    }

    /** @param bytes that it holds while it waits for the log */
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
     * For a native request that keeps a worker for seconds: one at a time, so that registrations find another worker.
     */
    public Optional<Permit> recount() {
        return natives.take(1, recounts, 1);
    }

    /**
     * For a native read that must wait until this node is fresh enough.
     *
     * @param bytes that it holds meanwhile
     */
    public Optional<Permit> waitingRead(int bytes) {
        return reads.take(1, readBytes, bytes);
    }

    /** A native read is shed since it has waited too long already. */
    public void shedOldRead() {
        readsShed.add();
    }

    /**
     * A place among the registrations, and bytes for one of them. Used by one thread at a time; closed by any, once.
     */
    private final class Growing implements GrowingPermit {
        private final Share places;
        private final Share bytes;
        private final Share waiting = new Share(waitingBytes, null);
        private long asked;

        Growing(boolean registered) {
            this.places = new Share(registrations, registered ? reserved : null);
            this.bytes = new Share(registrationBytes, registered ? reservedBytes : null);
        }

        /** @param waits bytes that wait */
        synchronized boolean enter(long waits) {
            return places.grow(1) && waiting.grow(waits);
        }

        @Override
        public synchronized boolean grow(long more) {
            asked += more;
            return bytes.grow(more);
        }

        @Override
        public synchronized boolean isTooLarge() {
            return asked > registrationBytes.max;
        }

        @Override
        public synchronized void close() {
            bytes.giveBack();
            waiting.giveBack();
            places.giveBack();
        }
    }

    /** What one registration holds of a budget that all share, and of the reserve where that is open to it. */
    private static final class Share {
        private final Budget common;
        private final Budget reserve; // null when closed to it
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

        void giveBack() {
            common.giveBack(ofCommon);
            ofCommon = 0;
            if (reserve != null) {
                reserve.giveBack(ofReserve);
                ofReserve = 0;
            }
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
            return Optional.of(once(() -> giveBack(amount)));
        }

        private static Permit once(Runnable giveBack) {
            AtomicBoolean held = new AtomicBoolean(true);
            return () -> {
                if (held.compareAndSet(true, false)) {
                    giveBack.run();
                }
            };
        }

        /** Of both budgets, or of none. */
        Optional<Permit> take(long amount, Budget other, long ofOther) {
            if (!other.tryTake(ofOther)) {
                shed.add();
                return Optional.empty();
            }
            Optional<Permit> own = take(amount);
            if (own.isEmpty()) {
                other.giveBack(ofOther);
            }
            return own.map(permit -> once(() -> {
                permit.close();
                other.giveBack(ofOther);
            }));
        }

        boolean tryTake(long amount) {
            if (amount == 0) {
                return true; // also while somebody else has asked for too much
            }
            if (taken.addAndGet(amount) > max) {
                taken.addAndGet(-amount);
                return false;
            }
            return true;
        }

        void giveBack(long amount) {
            taken.addAndGet(-amount);
        }
    }
}

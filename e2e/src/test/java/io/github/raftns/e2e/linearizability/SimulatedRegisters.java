package io.github.raftns.e2e.linearizability;

import io.github.raftns.e2e.linearizability.Operation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Generates histories of clients that use registers in simulated time, where each operation takes effect at one
 * instant. The registers can be made to misbehave once. A seed always gives the same history.
 */
final class SimulatedRegisters {
    /** What a register does wrong, once. */
    enum Fault {
        /** Answers a read with what it held before. */
        STALE_READ,
        /** Answers a read with what nobody ever wrote. */
        INVENTED_VALUE,
        /** Acknowledges a write and forgets it, where the next reader must miss it. */
        LOST_WRITE,
        /** Lets a write take effect once more, after its successor was read; where the next reader must notice. */
        REPEATED_WRITE
    }

    private static final int STEP_MAX = 100;

    /** An operation to be, and the moment when it takes effect; {@link Long#MAX_VALUE} for never. */
    private record Plan(
            int client, String register, Kind kind, Optional<String> value, long begun, long due, long ended) {
        Operation seen(Optional<String> held) {
            return new Operation(client, kind, kind == Kind.READ ? held : value, begun, ended);
        }

        boolean isDue() {
            return due != Long.MAX_VALUE;
        }
    }

    private final SplittableRandom random;
    private final List<Plan> plans = new ArrayList<>();

    /** @param clients each does one operation at a time */
    SimulatedRegisters(long seed, int clients, int registers, int operations) {
        this.random = new SplittableRandom(seed);
        long[] free = new long[clients];
        for (int number = 0; number < operations; number++) {
            int client = number % clients;
            long begun = free[client] + random.nextInt(STEP_MAX);
            long due = begun + random.nextInt(STEP_MAX);
            long ended = due + random.nextInt(STEP_MAX);
            free[client] = ended + 1;
            plans.add(plan(client, "r" + random.nextInt(registers), number, begun, due, ended));
        }
        plans.sort(Comparator.comparingLong(Plan::due));
    }

    private Plan plan(int client, String register, int number, long begun, long due, long ended) {
        int draw = random.nextInt(100);
        if (draw < 60) {
            return new Plan(client, register, Kind.READ, Optional.empty(), begun, due, ended);
        }
        Optional<String> value = draw < 70 ? Optional.empty() : Optional.of("v" + number);
        if (random.nextInt(100) >= 5) {
            return new Plan(client, register, Kind.WRITE, value, begun, due, ended);
        }
        long late = random.nextBoolean() ? Long.MAX_VALUE : due + random.nextInt(20 * STEP_MAX);
        return new Plan(client, register, Kind.PERHAPS_WRITTEN, value, begun, late, Long.MAX_VALUE);
    }

    /** What the clients see of registers that do no wrong. */
    History play() {
        return play(Optional.empty(), Integer.MAX_VALUE);
    }

    /** What they see when one register does that wrong once, at its first occasion after so many operations. */
    History play(Fault fault, int after) {
        return play(Optional.of(fault), after);
    }

    private History play(Optional<Fault> fault, int after) {
        History history = new History(() -> 0);
        Map<String, Optional<String>> held = new HashMap<>();
        Map<String, Optional<String>> earlier = new HashMap<>();
        Optional<Fault> left = fault;
        for (int number = 0; number < plans.size(); number++) {
            Plan plan = plans.get(number);
            Optional<String> now = held.getOrDefault(plan.register(), Optional.empty());
            Optional<String> before = earlier.getOrDefault(plan.register(), Optional.empty());
            boolean wrong = number >= after && left.isPresent() && isOccasion(left.get(), plan, now, before);
            Optional<Fault> done = wrong ? left : Optional.empty();
            if (wrong) {
                left = Optional.empty();
            }
            Optional<String> answer = now;
            if (done.equals(Optional.of(Fault.STALE_READ))) {
                answer = before;
            } else if (done.equals(Optional.of(Fault.INVENTED_VALUE))) {
                answer = Optional.of("invented");
            }
            history.add(plan.register(), plan.seen(answer));
            if (done.equals(Optional.of(Fault.REPEATED_WRITE))) {
                held.put(plan.register(), before);
            } else if (plan.kind() != Kind.READ && plan.isDue() && !wrong) {
                earlier.put(plan.register(), now);
                held.put(plan.register(), plan.value());
            }
        }
        return history;
    }

    private boolean isOccasion(Fault fault, Plan plan, Optional<String> now, Optional<String> before) {
        return switch (fault) {
            case INVENTED_VALUE -> plan.kind() == Kind.READ;
            case STALE_READ -> plan.kind() == Kind.READ && !now.equals(before);
            case REPEATED_WRITE -> plan.kind() == Kind.READ && !now.equals(before) && shows(plan, before);
            case LOST_WRITE -> plan.kind() == Kind.WRITE && !now.equals(plan.value()) && shows(plan, now);
        };
    }

    /**
     * Whether a value that comes back with this operation is read when no write can explain it. More often than not one
     * can: it overlaps, or comes before the next read.
     */
    private boolean shows(Plan wrong, Optional<String> back) {
        List<Plan> others = plans.stream()
                .filter(other -> other.register().equals(wrong.register()) && !other.equals(wrong))
                .toList();
        return others.stream()
                .filter(other -> other.kind() == Kind.READ && other.begun() > wrong.ended())
                .findFirst()
                .filter(reader -> others.stream().noneMatch(other -> explains(other, wrong, reader, back)))
                .isPresent();
    }

    private static boolean explains(Plan other, Plan wrong, Plan reader, Optional<String> back) {
        return switch (other.kind()) {
            case READ -> false;
            case WRITE -> other.ended() >= wrong.begun() && other.begun() <= reader.ended();
            case PERHAPS_WRITTEN ->
                other.value().equals(back) || (other.due() >= wrong.due() && other.due() <= reader.due());
        };
    }
}

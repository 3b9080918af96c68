package io.github.raftns.e2e.linearizability;

import io.github.raftns.e2e.linearizability.Operation.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Searches for a valid order of one register's operations. It follows Wing and Gong, with Lowe's just-in-time
 * linearization and memoization ("Testing for linearizability", 2017): it walks through starts and ends in time order
 * and keeps every state that the register can be in. An operation takes effect only when one that ends requires it.
 *
 * <p>Three observations keep the states few. A read takes effect as soon as the register holds its value: that changes
 * nothing for others. A write without an outcome matters only as long as its value is read, so it is forgotten after
 * the last such read; without one it never comes in. And of several such writes of one value any may come first.
 */
final class RegisterSearch {
    /** As many as a long has bits. */
    private static final int OPEN_MAX = Long.SIZE;

    private static final int STATES_MAX = 1_000_000;
    private static final int TOLD_MAX = 24;
    private static final int NOTHING = 0;

    /**
     * What can be the case.
     *
     * @param value that is held, by its number
     * @param effective places of the open operations that have taken effect
     */
    private record State(int value, long effective) {
        State after(int newValue, long places) {
            return new State(newValue, effective | places);
        }

        boolean includes(long place) {
            return (effective & place) != 0;
        }

        State without(long place) {
            return new State(value, effective & ~place);
        }
    }

    /** What happens at a moment; in this order when it is the same one, so that whatever touches counts as simultaneous. */
    private enum Turn {
        BEGIN,
        END,
        FORGET
    }

    private record Step(long time, Turn turn, int operation) {}

    private final String register;
    private final List<Operation> operations;
    private final Map<Optional<String>, Integer> numbers = new HashMap<>();
    private final int[] values; // of each operation, by its number

    private Set<State> states = Set.of(new State(NOTHING, 0));

    // the open operations: what is at which place, and the places of reads and of unknown writes by value
    private final int[] openAt = new int[OPEN_MAX];
    private final long[] placeOf; // one bit; 0 = not open
    private final long[] readsOf;
    private final long[] perhapsOf;
    private long writes;
    private long taken;

    private RegisterSearch(String register, List<Operation> operations) {
        this.register = register;
        this.operations = operations;
        numbers.put(Optional.empty(), NOTHING);
        this.values = operations.stream()
                .mapToInt(operation -> numbers.computeIfAbsent(operation.value(), any -> numbers.size()))
                .toArray();
        this.placeOf = new long[operations.size()];
        this.readsOf = new long[numbers.size()];
        this.perhapsOf = new long[numbers.size()];
    }

    /** The first read that no order explains. */
    static Optional<Violation> violation(String register, List<Operation> operations) {
        return new RegisterSearch(register, operations).search();
    }

    private Optional<Violation> search() {
        for (Step step : steps()) {
            switch (step.turn()) {
                case BEGIN -> begin(step.operation());
                case END -> {
                    Set<State> next = statesWith(placeOf[step.operation()]);
                    if (next.isEmpty()) {
                        return Optional.of(explain(operations.get(step.operation())));
                    }
                    states = next;
                    close(step.operation());
                }
                case FORGET -> close(step.operation());
            }
        }
        return Optional.empty();
    }

    private List<Step> steps() {
        long[] lastRead = new long[numbers.size()];
        Arrays.fill(lastRead, Long.MIN_VALUE);
        for (int i = 0; i < values.length; i++) {
            if (operations.get(i).kind() == Kind.READ) {
                lastRead[values[i]] =
                        Math.max(lastRead[values[i]], operations.get(i).ended());
            }
        }
        List<Step> steps = new ArrayList<>(2 * values.length);
        for (int i = 0; i < values.length; i++) {
            Operation operation = operations.get(i);
            if (operation.kind() != Kind.PERHAPS_WRITTEN) {
                steps.add(new Step(operation.begun(), Turn.BEGIN, i));
                steps.add(new Step(operation.ended(), Turn.END, i));
            } else if (lastRead[values[i]] >= operation.begun()) {
                steps.add(new Step(operation.begun(), Turn.BEGIN, i));
                steps.add(new Step(lastRead[values[i]], Turn.FORGET, i));
            }
        }
        steps.sort(Comparator.comparingLong(Step::time).thenComparing(Step::turn));
        return steps;
    }

    private void begin(int operation) {
        long place = Long.lowestOneBit(~taken);
        if (place == 0) {
            throw new IllegalStateException("more than " + OPEN_MAX + " operations at once on " + register);
        }
        taken |= place;
        openAt[Long.numberOfTrailingZeros(place)] = operation;
        placeOf[operation] = place;
        int value = values[operation];
        switch (operations.get(operation).kind()) {
            case READ -> {
                readsOf[value] |= place;
                Set<State> next = new HashSet<>();
                states.forEach(state -> next.add(state.value() == value ? state.after(value, place) : state));
                states = next;
            }
            case WRITE -> writes |= place;
            case PERHAPS_WRITTEN -> {
                writes |= place;
                perhapsOf[value] |= place;
            }
        }
    }

    /** Gives its place to another one. */
    private void close(int operation) {
        long place = placeOf[operation];
        taken &= ~place;
        writes &= ~place;
        readsOf[values[operation]] &= ~place;
        perhapsOf[values[operation]] &= ~place;
        placeOf[operation] = 0;
        Set<State> next = new HashSet<>();
        states.forEach(state -> next.add(state.without(place)));
        states = next;
    }

    /** All states in which the operation at that place has taken effect and no other did so after it. */
    private Set<State> statesWith(long place) {
        Set<State> found = new HashSet<>();
        Set<State> known = new HashSet<>(states);
        Deque<State> left = new ArrayDeque<>(states);
        while (!left.isEmpty()) {
            State state = left.pop();
            if (state.includes(place)) {
                found.add(state);
                continue;
            }
            for (long todo = writes & ~state.effective(); todo != 0; todo &= todo - 1) {
                long write = Long.lowestOneBit(todo);
                int value = values[openAt[Long.numberOfTrailingZeros(write)]];
                long twins = perhapsOf[value] & ~state.effective();
                if ((twins & write) != 0 && Long.lowestOneBit(twins) != write) {
                    continue;
                }
                State next = state.after(value, write | readsOf[value]);
                if (known.add(next)) {
                    left.push(next);
                }
            }
            if (known.size() > STATES_MAX) {
                throw new IllegalStateException("too much at once on " + register);
            }
        }
        return found;
    }

    /** Of a read: a write can always take effect. */
    private Violation explain(Operation read) {
        Set<Integer> possible = new HashSet<>();
        states.forEach(state -> possible.add(state.value()));
        for (long todo = writes; todo != 0; todo &= todo - 1) {
            possible.add(values[openAt[Long.numberOfTrailingZeros(todo)]]);
        }
        List<Operation> earlier = operations.stream()
                .filter(each -> each.begun() <= read.ended())
                .sorted(Comparator.comparingLong(Operation::begun))
                .toList();
        return new Violation(
                register,
                read,
                numbers.keySet().stream()
                        .filter(value -> possible.contains(numbers.get(value)))
                        .collect(Collectors.toSet()),
                earlier.subList(Math.max(0, earlier.size() - TOLD_MAX), earlier.size()));
    }
}

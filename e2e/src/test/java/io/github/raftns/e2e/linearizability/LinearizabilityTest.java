package io.github.raftns.e2e.linearizability;

import static io.github.raftns.e2e.linearizability.Operation.perhapsWritten;
import static io.github.raftns.e2e.linearizability.Operation.read;
import static io.github.raftns.e2e.linearizability.Operation.written;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.e2e.linearizability.Operation.Kind;
import io.github.raftns.e2e.linearizability.SimulatedRegisters.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the linearizability checker accepts correct histories and rejects faulty ones. */
@Timeout(120)
final class LinearizabilityTest {
    private static final Optional<String> NOTHING = Optional.empty();
    private static final Optional<String> A = Optional.of("a");
    private static final Optional<String> B = Optional.of("b");
    private static final Optional<String> C = Optional.of("c");

    // --- what must be found ---

    @Test
    void aReadOfWhatWasOverwrittenBeforeItBeganIsStale() {
        assertThat(violations(written(1, A, 0, 1), written(1, B, 2, 3), read(2, A, 4, 5)))
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.read()).isEqualTo(read(2, A, 4, 5));
                    assertThat(found.possible()).containsExactly(B);
                });
    }

    @Test
    void aReadMustNotGoBackBehindOneThatEndedBeforeItBegan() {
        assertThat(violations(written(1, A, 0, 1), written(1, B, 2, 9), read(2, B, 3, 4), read(3, A, 5, 6)))
                .hasSize(1);
    }

    @Test
    void anAcknowledgedWriteMustNotBeLost() {
        assertThat(violations(written(1, A, 0, 1), read(2, NOTHING, 2, 3))).hasSize(1);
        assertThat(violations(written(1, A, 0, 1), written(1, NOTHING, 2, 3), read(2, A, 4, 5)))
                .as("a deletion is a write")
                .hasSize(1);
    }

    @Test
    void aWriteMustNotTakeEffectTwice() {
        assertThat(violations(
                        written(1, A, 0, 9), read(2, A, 1, 2), written(3, B, 3, 4), read(2, B, 5, 6), read(2, A, 7, 8)))
                .hasSize(1);
    }

    @Test
    void aValueThatNobodyWroteMustNotBeRead() {
        assertThat(violations(written(1, A, 0, 1), read(2, C, 0, 1))).hasSize(1);
    }

    @Test
    void aWriteMustNotBeSeenBeforeItBegan() {
        assertThat(violations(read(2, A, 0, 1), written(1, A, 2, 3))).hasSize(1);
        assertThat(violations(read(2, A, 0, 1), perhapsWritten(1, A, 2))).hasSize(1);
    }

    @Test
    void aWriteWithoutAnOutcomeMustNotTakeEffectTwice() {
        assertThat(violations(
                        perhapsWritten(1, A, 0),
                        read(2, A, 1, 2),
                        written(3, B, 3, 4),
                        read(2, B, 5, 6),
                        read(2, A, 7, 8)))
                .hasSize(1);
    }

    @Test
    void eachRegisterIsJudgedByItself() {
        History history = new History(() -> 0);
        history.add("bad", written(1, A, 0, 1));
        history.add("bad", read(1, NOTHING, 2, 3));
        history.add("good", read(1, NOTHING, 2, 3));
        assertThat(history.violations()).extracting(Violation::register).containsExactly("bad");
        assertThat(history.size()).isEqualTo(3);
    }

    // --- what is right ---

    @Test
    void concurrentOperationsMayTakeEffectInAnyOrder() {
        assertThat(violations(
                        written(1, A, 0, 9),
                        written(2, B, 0, 9),
                        read(3, NOTHING, 1, 2),
                        read(3, B, 3, 4),
                        read(3, A, 5, 6),
                        read(3, A, 10, 11)))
                .isEmpty();
    }

    @Test
    void aWriteWithoutAnOutcomeMayTakeEffectLate() {
        assertThat(violations(perhapsWritten(1, A, 0), written(1, B, 1, 2), read(2, B, 3, 4), read(2, A, 5, 6)))
                .isEmpty();
    }

    @Test
    void aWriteWithoutAnOutcomeMayNeverTakeEffect() {
        assertThat(violations(perhapsWritten(1, A, 0), written(1, B, 1, 2), read(2, B, 3, 4)))
                .isEmpty();
    }

    @Test
    void twoWritesOfOneValueWithoutAnOutcomeMayBothTakeEffect() {
        assertThat(violations(
                        perhapsWritten(1, NOTHING, 0),
                        perhapsWritten(2, NOTHING, 0),
                        written(3, A, 1, 2),
                        read(3, NOTHING, 3, 4),
                        written(3, B, 5, 6),
                        read(3, NOTHING, 7, 8)))
                .isEmpty();
        assertThat(violations(
                        perhapsWritten(1, NOTHING, 0),
                        written(3, A, 1, 2),
                        read(3, NOTHING, 3, 4),
                        written(3, B, 5, 6),
                        read(3, NOTHING, 7, 8)))
                .as("but one only once")
                .hasSize(1);
    }

    // --- what can be known of any history ---

    /** A history so small that every order can be tried is judged by trying them. */
    @Test
    void smallRandomHistoriesAreJudgedAsByTryingEveryOrder() {
        SplittableRandom random = new SplittableRandom(1);
        int explained = 0;
        int histories = 10_000;
        for (int number = 0; number < histories; number++) {
            List<Operation> operations = new ArrayList<>();
            for (int left = 1 + random.nextInt(6); left > 0; left--) {
                operations.add(any(random));
            }
            boolean expected = isExplained(operations, NOTHING);
            explained += expected ? 1 : 0;
            assertThat(violations(operations.toArray(new Operation[0])).isEmpty())
                    .as("%s", operations)
                    .isEqualTo(expected);
        }
        assertThat(explained).isBetween(histories / 10, histories * 9 / 10);
    }

    private static Operation any(SplittableRandom random) {
        Optional<String> value = List.of(NOTHING, A, B).get(random.nextInt(3));
        long begun = random.nextInt(12);
        long ended = begun + random.nextInt(6);
        return switch (random.nextInt(8)) {
            case 0, 1, 2, 3 -> read(1, value, begun, ended);
            case 4, 5, 6 -> written(2, value, begun, ended);
            default -> perhapsWritten(3, value, begun);
        };
    }

    private static boolean isExplained(List<Operation> left, Optional<String> held) {
        if (left.stream().allMatch(each -> each.kind() == Kind.PERHAPS_WRITTEN)) {
            return true;
        }
        long firstEnd = left.stream().mapToLong(Operation::ended).min().orElseThrow();
        for (Operation next : left) {
            boolean first = next.begun() <= firstEnd;
            boolean fits = next.kind() != Kind.READ || next.value().equals(held);
            List<Operation> others = new ArrayList<>(left);
            others.remove(next);
            if (first && fits && isExplained(others, next.value())) {
                return true;
            }
        }
        return false;
    }

    @Test
    void registersThatDoNoWrongAreNeverBlamed() {
        for (int seed = 0; seed < 100; seed++) {
            assertThat(new SimulatedRegisters(seed, 2 + seed % 7, 1 + seed % 3, 600)
                            .play()
                            .violations())
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    /** Not each can be: whoever reads an old value may overlap with the write of the new one. */
    @ParameterizedTest
    @EnumSource
    void faultsOfSimulatedRegistersAreFoundInMostRuns(Fault fault) {
        int seeds = 200;
        int found = 0;
        for (int seed = 0; seed < seeds; seed++) {
            List<Violation> violations =
                    new SimulatedRegisters(seed, 3, 4, 600).play(fault, 200).violations();
            assertThat(violations).as("seed %d", seed).hasSizeLessThanOrEqualTo(1);
            found += violations.size();
        }
        assertThat(found).isGreaterThan(seeds / 2);
    }

    /** As many as a run against real nodes has: each of its registers is walked through once, so none need be cut. */
    @Test
    void aHistoryOfTwoHundredThousandOperationsIsJudged() {
        SimulatedRegisters registers = new SimulatedRegisters(1, 256, 200, 200_000);
        assertThat(registers.play().violations()).isEmpty();
        assertThat(registers.play(Fault.INVENTED_VALUE, 180_000).violations()).hasSize(1);
    }

    @Test
    void tooManyConcurrentOperationsMakeTheCheckThrow() {
        Operation[] atOnce = Stream.iterate(0, number -> number + 1)
                .limit(65)
                .map(number -> written(number, Optional.of("v" + number), 0, 1))
                .toArray(Operation[]::new);
        assertThatThrownBy(() -> violations(atOnce)).isInstanceOf(IllegalStateException.class);
    }

    private static List<Violation> violations(Operation... operations) {
        History history = new History(() -> 0);
        for (Operation operation : operations) {
            history.add("register", operation);
        }
        return history.violations();
    }
}

package io.github.raftns.namesrv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the invariants notice every {@link PlantedBug}. {@link PlantedFaultsE2E} checks how soon any seeds do. */
class PlantedBugsTest {
    private static final int SEEDS_MAX = 1_000;

    @ParameterizedTest
    @EnumSource(PlantedBug.class)
    void theSimulationFindsAPlantedBug(PlantedBug bug) {
        long first = firstSeed(bug);

        OptionalLong seed = LoggedErrors.heardDuring(() ->
                LongStream.range(first, first + SEEDS_MAX).filter(bug::isFound).findFirst());

        assertThat(seed).as("a seed that finds %s", bug).isPresent();
        System.out.println(bug + " is found by seed " + seed.getAsLong());
    }

    /** These seeds only save time. When a change of the simulation makes this test slow, enter those that it prints. */
    private static long firstSeed(PlantedBug bug) {
        return switch (bug) {
            case NO_EPOCH_FENCE, NO_READ_INDEX_EVER, OLD_SIGNS_TOLD_AS_NEW -> 10_002;
            case FORMER_TOPICS_KEPT, PROOF_WITHOUT_AN_ANSWER -> 10_005;
            case SILENCE_READ_AS_ANSWER -> 10_008;
            case OWN_PAUSE_UNNOTICED -> 10_009;
            case LEASES_TOO_LONG, NO_FENCE, CLOCK_TOO_SLOW -> 10_010;
            case BASE_UNCHECKED -> 10_013;
            case NO_EXPIRY -> 10_027;
            case FENCE_BY_SILENCE_ALONE -> 20_002;
            case REPORTS_TOO_SELDOM -> 20_003;
            case CLOSED_REGISTRATION_APPLIED -> 20_013;
            case STALE_RENEWAL_ANSWERED -> 20_008;
            case NO_TERM_FENCE -> 20_034;
            case CLOSE_MEANS_REMOVAL, OWN_CLOSE_COUNTED -> 30_001;
            case NEW_CONNECTION_MEANS_NEW_PROCESS -> 30_007;
            case ANSWERS_ON_CHANNELS_READ_AS_SILENCE -> 30_015;
            case PROBES_TOO_LATE -> 30_019;
            case UNREGISTER_WITHOUT_EPOCH -> 30_031;
            case OVERTAKEN_REGISTRATION_APPLIED -> 30_126;
            case SIGNS_OF_MEMBERS_LOST -> 30_395;
            default -> 10_001;
        };
    }
}

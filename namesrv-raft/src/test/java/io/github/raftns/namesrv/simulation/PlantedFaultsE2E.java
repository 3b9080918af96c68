package io.github.raftns.namesrv.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.Group;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the simulation finds every {@link PlantedBug}. */
@Tag(Group.SIMULATION)
class PlantedFaultsE2E {
    private static final int SEEDS_MAX = 200;
    private static final int STARTS = 3;

    private record Search(PlantedBug plant, int start) {
        /** How many seeds it takes from there; more than the most allowed when it is not found. */
        int seeds() {
            return IntStream.rangeClosed(1, SEEDS_MAX)
                    .filter(number -> plant.isFound(start * 10_000L + number))
                    .findFirst()
                    .orElse(Integer.MAX_VALUE);
        }
    }

    private static final Map<PlantedBug, int[]> NEEDED = new EnumMap<>(PlantedBug.class);

    /** All at once, so that every core has work to the end. */
    @BeforeAll
    static void search() {
        List<Search> searches = Stream.of(PlantedBug.values())
                .flatMap(plant -> IntStream.rangeClosed(1, STARTS).mapToObj(start -> new Search(plant, start)))
                .toList();
        int[] needed = LoggedErrors.heardDuring(
                () -> searches.parallelStream().mapToInt(Search::seeds).toArray());
        for (int i = 0; i < needed.length; i++) {
            NEEDED.computeIfAbsent(searches.get(i).plant(), any -> new int[STARTS])[i % STARTS] = needed[i];
        }
    }

    @ParameterizedTest
    @EnumSource(PlantedBug.class)
    void aPlantedFaultIsFoundWithinTwoHundredSeeds(PlantedBug plant) {
        int[] needed = NEEDED.get(plant).clone();
        Arrays.sort(needed);

        System.out.println(plant + " is found after " + Arrays.toString(needed) + " seeds");
        assertThat(needed[STARTS / 2]).as("median").isLessThanOrEqualTo(SEEDS_MAX);
    }
}

package io.github.raftns.bench.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GrowthTest {

    @Test
    void aLargeTableMayCostAFifthMore() {
        assertThat(new Growth("lookup", 10, 11.9).missed()).isEmpty();
        assertThat(new Growth("lookup", 10, 12.1).missed())
                .contains("lookup: costs 1.21 times as much in the large table, must be at most 1.20");
    }
}

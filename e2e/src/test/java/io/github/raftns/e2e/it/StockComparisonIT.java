package io.github.raftns.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.sidebyside.SideBySide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends a sample of the fixed corpus to stock NameServers 4.9.7 and 5.5.0 and to raftns, and compares the replies.
 * {@code SideBySideE2E} sends the whole corpus and random sequences.
 */
@Timeout(600)
final class StockComparisonIT {
    @Test
    void repliesEqualThoseOfStockExceptForTheToleratedDifferences() throws Exception {
        try (SideBySide servers = SideBySide.start("stock-comparison")) {
            assertThat(servers.playCorpusSample()).isEmpty();
        }
    }
}

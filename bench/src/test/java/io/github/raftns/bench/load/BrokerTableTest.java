package io.github.raftns.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class BrokerTableTest {
    /** 500 are what a broker is refused in ten seconds without a leader, when it comes again every 20 ms. */
    @Test
    void noSeriesOfRefusedChangesLeadsBackToTheTopicAsItWas() {
        Stream<BrokerTable> tables = Stream.iterate(BrokerTable.of(0, "t", 1), BrokerTable::changed);

        assertThat(tables.limit(500).map(table -> table.said().table().topics()))
                .doesNotHaveDuplicates();
    }
}

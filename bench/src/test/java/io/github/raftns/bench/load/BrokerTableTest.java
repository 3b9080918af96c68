package io.github.raftns.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.HostPort;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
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

    @Test
    void aRealisticBrokerSendsItsTopicsUnsortedWithOneOfItsOwnName() {
        BrokerTable table = BrokerTable.realistic(7, "t", 100, new HostPort("127.0.0.1", 1));
        String body = new String(table.registration().body().toByteArray(), StandardCharsets.UTF_8);

        List<String> names = Pattern.compile("\"topicName\":\"([^\"]+)")
                .matcher(body)
                .results()
                .map(name -> name.group(1))
                .toList();

        assertThat(names).hasSize(101).doesNotHaveDuplicates().contains("broker-7", "t-000000", "t-000099");
        assertThat(names.stream().filter(name -> name.startsWith("t-")).toList())
                .isNotEqualTo(names.stream()
                        .filter(name -> name.startsWith("t-"))
                        .sorted()
                        .toList());
    }
}

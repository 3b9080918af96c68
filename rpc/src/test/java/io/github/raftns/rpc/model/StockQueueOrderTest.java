package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StockQueueOrderTest {

    @ParameterizedTest
    @CsvSource({"broker-", "RaftNode0", "节点"})
    void namesComeAsFromAHashMapOfAnySize(String prefix) {
        Map<String, Integer> stock = new HashMap<>();
        List<String> registered = new ArrayList<>();
        for (int number = 0; number < 100; number++) {
            stock.put(prefix + number, number);
            registered.add(prefix + number);

            assertThat(registered.stream().sorted(StockQueueOrder.among(registered.size())))
                    .containsExactlyElementsOf(stock.keySet());
        }
    }
}

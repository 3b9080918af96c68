package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MasterOrderTest {
    @Test
    void aFullListKeepsTheFirstBrokerThePresentMasterAndTheLatestClaimants() {
        for (int master = 0; master < 3; master++) {
            MasterOrder order = MasterOrder.NONE;
            for (int refused = 1; refused < 20; refused++) {
                order = order.afterRefusal(address(refused < 3 ? 0 : master), address(refused));
            }

            assertThat(MasterOrder.of(order.value()).addresses())
                    .hasSize(8)
                    .startsWith("host:100")
                    .contains(address(master).value())
                    .endsWith("host:118", "host:119");
        }
    }

    private static BrokerAddress address(int number) {
        return new BrokerAddress("host:" + (100 + number));
    }
}

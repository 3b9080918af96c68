package io.github.raftns.agent.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;

final class RouteSummaryTest {
    private static final int WRITE = 2;
    private static final int READ = 4;
    private static final String ADDRESS = "127.0.0.1:10911";

    private final RouteSummary usual = route(0, ADDRESS, READ | WRITE, 4);

    @Test
    void theWritePermissionMakesNoDifference() {
        assertThat(route(0, ADDRESS, READ, 4)).isEqualTo(usual).hasSameHashCodeAs(usual);
    }

    @Test
    void readableQueuesMakeADifference() {
        assertThat(route(0, ADDRESS, WRITE, 4)).isNotEqualTo(usual);
        assertThat(route(0, ADDRESS, READ | WRITE, 8)).isNotEqualTo(usual);
    }

    @Test
    void addressesAndTheirRolesMakeADifference() {
        assertThat(route(0, "127.0.0.1:20911", READ | WRITE, 4)).isNotEqualTo(usual);
        assertThat(route(1, ADDRESS, READ | WRITE, 4)).isNotEqualTo(usual);
    }

    @Test
    void theMappingsOfAStaticTopicMakeADifference() {
        assertThat(new RouteSummary("epoch 1")).isNotEqualTo(new RouteSummary("epoch 2"));
    }

    @Test
    void aSlaveIsAmongTheAddressesButNotAmongTheMasters() {
        RouteSummary route = route(1, ADDRESS, READ, 4);

        assertThat(route.addresses()).containsExactly(ADDRESS);
        assertThat(route.masterAddresses()).isEmpty();
    }

    @Test
    void anAddedSlaveAndAnElectedMasterAreNewButAFormerMasterIsNot() {
        RouteSummary asSlave = route(1, ADDRESS, READ, 4);

        assertThat(hasNew(usual, route(1, "127.0.0.1:20911", READ, 4))).isTrue();
        assertThat(hasNew(asSlave, usual)).isTrue();
        assertThat(hasNew(usual, asSlave)).isFalse();
    }

    private static boolean hasNew(RouteSummary earlier, RouteSummary later) {
        return RouteSummary.hasNewAddressOrMaster(Collections.singleton(earlier), Collections.singleton(later));
    }

    private static RouteSummary route(long brokerId, String address, int permission, int queues) {
        RouteSummary route = new RouteSummary("");
        route.addBroker("broker-a", Collections.singletonMap(brokerId, address));
        route.addQueues("broker-a", permission, queues);
        return route;
    }
}

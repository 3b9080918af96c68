package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServerSelectorTest {
    private final FakeClient client = new FakeClient();
    private final FakeNameServers servers = client.servers;

    @ParameterizedTest
    @CsvSource({
        "SILENT, NO_LEADER HAS_LEADER SILENT, HAS_LEADER",
        "SILENT, NO_LEADER UNKNOWN, NO_LEADER",
        "SILENT, SILENT UNKNOWN,",
        "NO_LEADER, NO_LEADER SILENT,",
        "NO_LEADER, NO_LEADER STOCK, STOCK",
        "STOCK, HAS_LEADER,",
        "HAS_LEADER, HAS_LEADER,",
        "UNKNOWN, HAS_LEADER,"
    })
    void theAgentMovesOnlyToABetterServer(ServerState present, String others, String expected) {
        assertThat(ServerSelector.betterThan(present, List.of(others.split(" ")), ServerState::valueOf))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "false, 0, node-1, does not answer",
        "true, 5001, node-1, has no leader",
        "true, 0, node-2, is no longer listed"
    })
    void aClientLeavesItsServerAndSaysWhy(boolean answers, String leaderAge, String listed, String reason) {
        client.run(1_000);
        servers.first.answers = answers;
        servers.first.leaderAgeMillis = leaderAge;
        servers.listed = List.of(listed, "node-2");
        client.run(2_000);

        assertThat(servers.chosen).isEqualTo("node-2");
        assertThat(client.lines)
                .contains("raftns-agent moved from NameServer node-1, which " + reason + ", to node-2.");
        assertThat(client.status("NameServerMoves")).isEqualTo(1L);
    }

    @Test
    void theLossOfAllServersAndItsEndAreEachLoggedOnce() {
        servers.first.answers = false;
        servers.second.answers = false;
        client.run(120_000);
        assertThat(client.status("InstancesWithoutNameServer")).isEqualTo(1L);
        assertThat(client.lines).singleElement().asString().contains("gets no answer from any NameServer");

        servers.first.answers = true;
        client.run(20_000);
        assertThat(client.lines)
                .filteredOn(line -> line.contains("gets an answer"))
                .hasSize(1);
    }
}

package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.agent.client.Part;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Takes parts away, or makes their fakes throw by giving them null. */
final class PartsTest {
    private static final String ALL = "nameservers,routes,sends,consumers";

    private final FakeClient client = new FakeClient();

    @ParameterizedTest
    @CsvSource({
        "NAMESERVERS, sends",
        "ROUTES, 'nameservers,sends'",
        "SENDS, 'nameservers,routes,consumers'",
        "CONSUMERS, 'nameservers,routes,sends'"
    })
    void aMissingPartTurnsOffOnlyWhatNeedsIt(Part missing, String active) {
        client.parts.remove(missing);
        client.run(1_000);
        assertThat(client.status("ActiveParts")).isEqualTo(active);
        assertThat(client.lines).noneMatch(line -> line.contains("could not"));
    }

    @Test
    void withoutThePartForConsumersTheirTopicsGetNoPushesAlsoIfAProducerHasThem() {
        client.parts.remove(Part.CONSUMERS);
        client.routes.requested.add("payments");
        client.run(1_000);
        client.servers.push(client.servers.first, "orders", "payments");
        client.run(100);
        assertThat(client.routes.lookups).containsExactly("orders");
    }

    @Test
    void aPartThatKeepsThrowingIsTurnedOffUndoesItsChangesAndIsTriedEachMinute() {
        client.sends.topics = null;
        client.run(9_000);
        assertThat(client.status("ActiveParts")).isEqualTo(ALL);

        client.run(1_000);
        assertThat(client.sends.retriesBusy).isFalse();
        assertThat(client.sends.ended).isNull();
        assertThat(client.lines).anyMatch(line -> line.contains("turns its part sends"));
        assertThat(client.servers.first.reported("raftnsParts")).containsExactly(ALL, "nameservers,routes,consumers");

        client.run(60_000);
        assertThat(client.status("ActiveParts")).isEqualTo("nameservers,routes,consumers");
        client.sends.topics = List.of();
        client.run(60_000);
        assertThat(client.status("ActiveParts")).isEqualTo(ALL);
        assertThat(client.sends.retriesBusy).isTrue();
    }

    @Test
    void aPartThatThrowsHoldsUpNoOther() {
        client.consumers.lackingOffset = null;
        client.sends.topics = null;
        client.servers.first.answers = false;
        client.run(1_000);
        assertThat(client.servers.chosen).isEqualTo("node-2");
    }

    @Test
    void whenTheFirstPartFailsTheWatchEndsAndTheNodeIsTold() {
        client.run(1_000);
        client.servers.listed = null;
        client.run(11_000);
        assertThat(client.servers.first.requestCodes).endsWith(WatchProtocol.END_WATCH);
        assertThat(client.servers.first.reported("raftnsParts")).containsExactly(ALL, "sends");
        assertThat(client.status("InstancesWithPushes")).isEqualTo(0L);
    }

    @Test
    void rareFaultsAndFailingLookupsTurnNothingOff() {
        client.servers.first.leaderAgeMillis = null;
        client.routes.duringLookup = () -> {
            throw new IllegalStateException("the lookup has timed out");
        };
        for (int fault = 0; fault < 20; fault++) {
            client.consumers.lackingOffset = null;
            client.run(500);
            client.consumers.lackingOffset = Set.of();
            client.run(12_000);
        }
        assertThat(client.lines)
                .anyMatch(line -> line.contains("could not look up a route"))
                .noneMatch(line -> line.contains("turns its part"));
    }

    @Test
    void anInstanceThatShutsDownIsForgotten() {
        client.run(1_000);
        assertThat(client.status("Instances")).isEqualTo(1L);
        client.isRunning = false;
        client.run(100);
        assertThat(client.status("Instances")).isEqualTo(0L);
        assertThat(client.sends.retriesBusy).isFalse();
    }

    @Test
    void aPartThatFailsToStartIsTriedAgain() {
        client.duringStart = () -> {
            throw new OutOfMemoryError();
        };
        client.run(1_000);
        assertThat(client.status("ActiveParts")).isEqualTo("sends");
        client.duringStart = () -> {};
        client.run(100);
        assertThat(client.status("ActiveParts")).isEqualTo(ALL);
    }
}

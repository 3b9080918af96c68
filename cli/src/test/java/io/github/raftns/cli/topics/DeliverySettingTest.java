package io.github.raftns.cli.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.testkit.ReferencePage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliverySettingTest {
    private static final BrokerName A = new BrokerName("a");
    private static final BrokerName B = new BrokerName("b");
    private static final String VERSION_5 = "reviveQueueNum=8\n";

    @ParameterizedTest
    @CsvSource({
        "enablePropertyFilter, true, false, true, true",
        "enablePropertyFilter, false, true, false, true",
        "enableLmq, TRUE, true, false, false",
        "rejectTransactionMessage, false, true, true, true",
        "rejectTransactionMessage, true, false, false, true",
        "maxMessageSize, 10000000, 4194304, true, true",
        "maxMessageSize, 4194304, 10000000, false, true",
        "messageDelayLevel, 1s 60s 24h, 1s  1m 1d, false, false",
        "messageDelayLevel, 1s 5s, 1s 10s, true, true",
        "brokerPermission, 6, 4, false, false",
        "brokerPermission, 6, 2, true, true",
        "defaultMessageRequestMode, PULL, POP, true, true",
        "flushDiskType, SYNC_FLUSH, ASYNC_FLUSH, false, false"
    })
    void aWorseValueStopsACopyAndAnyOtherMeaningIsADifference(
            String key, String source, String target, boolean stops, boolean differs) {
        String one = VERSION_5 + key + "=" + source;
        String other = VERSION_5 + key + "=" + target;

        assertThat(obstacles(one, other, Set.of()))
                .hasSize(stops ? 1 : 0)
                .allSatisfy(text -> assertThat(text)
                        .contains("'" + source + "' on a", "'" + target + "' on b", "--ignore-setting " + key));
        assertThat(obstacles(one, other, Set.of(DeliverySetting.values()))).isEmpty();
        assertThat(differences(one, other)).hasSize(differs ? 1 : 0);
    }

    @Test
    void aKeyThatAReleaseLacksIsNoDifferenceEvenIfItsFileHasIt() {
        String newer = VERSION_5 + "timerWheelEnable=true\nenableLmq=true";
        String older = "timerWheelEnable=false";

        assertThat(obstacles(newer, older, Set.of())).isEmpty();
        assertThat(differences(newer, older)).isEmpty();
    }

    @Test
    void theReferenceListsEachKey() throws IOException {
        String section =
                String.join(" ", ReferencePage.read("cli.md").sections().get("Settings that decide delivery"));

        assertThat(DeliverySetting.values()).allMatch(setting -> section.contains("`" + setting + "`"));
    }

    private static List<String> obstacles(String source, String target, Set<DeliverySetting> ignored) {
        SpreadRequest request = new SpreadRequest(
                A, List.of(B), new TopicSelection(new TreeSet<>(), new TreeSet<>()), Set.of(), ignored, false, false);
        return DeliveryObstacles.inSettings(request, BrokerSettings.parse(source), "b", BrokerSettings.parse(target));
    }

    private static List<SettingsComparison.UnequalSetting> differences(String one, String other) {
        return SettingsComparison.differences(
                new ClusterName("cluster"),
                new TreeMap<>(Map.of(A, BrokerSettings.parse(one), B, BrokerSettings.parse(other))));
    }
}

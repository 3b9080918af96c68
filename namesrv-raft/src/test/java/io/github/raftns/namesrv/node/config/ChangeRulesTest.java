package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.github.raftns.rpc.model.ClusterSetting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeRulesTest {
    private final ChangeRules rules = new ChangeRules(Set.of("enableTopicList"), new EffectiveValues(List.of()));

    @ParameterizedTest
    @EnumSource
    void everyClusterSettingCanBeChanged(ClusterSetting setting) throws Exception {
        assertThat(rules.parseChanges(new TreeMap<>(Map.of(setting.key(), " True "))))
                .containsOnly(entry(setting, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"configBlackList", "configStorePath", "kvConfigPath", "rocketmqHome", "enableTopicList"})
    void stocksLockedKeysAndTheOperatorsAreLocked(String key) {
        assertThat(rules.lockedAmong(Set.of("orderMessageEnable", key))).contains(key);
    }

    @Test
    void otherKeysAreNotLocked() {
        assertThat(rules.lockedAmong(Set.of("orderMessageEnable", "listenPort", "kvconfigpath")))
                .isEmpty();
    }

    /** The blanks around the bar belong to the table; what is between quotes is taken as it is. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ordermessageenable | true | unknown key ordermessageenable; the nearest known one is orderMessageEnable",
                "nothingLikeAnyOfThem | true | unknown key nothingLikeAnyOfThem",
                "orderMessageEnable | yes  | orderMessageEnable=yes is wrong; expected true or false",
                "orderMessageEnable | ''   | orderMessageEnable= is wrong; expected true or false",
                "listenPort         | x    | listenPort=x is wrong; expected a port number, 1 to 65535",
                "listenPort         | 9999 | listenPort cannot be changed while a node runs; change it in the node's file and "
                        + "start the node again",
                "waitSecondsForService | 1 | waitSecondsForService has no effect here (a node opens its port only after it "
                        + "has caught up), so it cannot be changed",
            })
    void aRefusedChangeNamesItsProblem(String key, String value, String problem) {
        assertThatThrownBy(() -> rules.parseChanges(new TreeMap<>(Map.of(key, value))))
                .isInstanceOf(ConfigFault.class)
                .hasMessage(problem);
    }

    @Test
    void oneWrongItemChangesNothing() {
        assertThatThrownBy(() -> rules.parseChanges(
                        new TreeMap<>(Map.of("orderMessageEnable", "true", "supportActingMaster", "2"))))
                .hasMessage("supportActingMaster=2 is wrong; expected true or false");
    }

    /** A value whose line break the stock server writes into its file, where it is a line of its own at the next start. */
    @ParameterizedTest
    @ValueSource(strings = {"productEnvName", "orderMessageEnable", "raft.dataDir"})
    void aValueWithALineBreakIsRefusedAndCannotForgeALineOfTheMessage(String key) {
        for (String value : new String[] {"true\nkvConfigPath=/x", "true\r", "\u0000", "a\u0085b"}) {
            assertThatThrownBy(() -> rules.parseChanges(new TreeMap<>(Map.of(key, value))))
                    .hasMessageStartingWith(key + "=")
                    .hasMessageContaining(" is wrong; expected ")
                    .message()
                    .doesNotContain("\n", "\r", "\u0000", "\u0085");
        }
    }

    @Test
    void anUnknownKeyOfAnyLengthIsNamedShortly() {
        assertThatThrownBy(() -> rules.parseChanges(new TreeMap<>(Map.of("a\nb" + "x".repeat(60_000), "1"))))
                .message()
                .startsWith("unknown key a\\u000abxxx")
                .doesNotContain("\n")
                .hasSizeLessThan(400);
    }
}

package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which topics a list of patterns names. */
class UnorderedTopicsTest {
    @ParameterizedTest
    @CsvSource({
        "logs, logs, true",
        "logs, logs-a, false",
        "logs, Logs, false",
        "logs-*, logs-a, true",
        "logs-*, logs-, true",
        "logs-*, logs, false",
        "logs-*, orders, false",
        "*, orders, true",
        "l*s, logs, false",
        "a* m* z*, mail, true",
        "a* m* z*, news, false",
        // A longer prefix sorts between the one that matches and the topic.
        "logs-* logs-a* logs-b, logs-c, true",
        "* logs-*, orders, true"
    })
    void aPatternIsANameOrAPrefix(String patterns, String topic, boolean included) {
        assertThat(new UnorderedTopics(List.of(patterns.split(" "))).includes(new TopicName(topic)))
                .isEqualTo(included);
    }

    @ParameterizedTest
    @ValueSource(strings = {"*-logs", "l*s", "logs**", " "})
    void aPatternThatCouldMatchNoTopicIsRefused(String pattern) {
        assertThatIllegalArgumentException().isThrownBy(() -> UnorderedTopics.checkPattern(pattern));
    }
}

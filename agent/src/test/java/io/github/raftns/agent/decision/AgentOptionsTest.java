package io.github.raftns.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AgentOptionsTest {
    @Test
    void blanksAndEmptyEntriesAreIgnored() {
        assertThat(AgentOptions.parse(" poll = 2s ,, retryBusy=FALSE,\r\nexclude=orders,"))
                .hasToString("poll=2s,retryBusy=false,exclude=orders");
        assertThat(AgentOptions.parse("")).hasToString("poll=5s,retryBusy=true");
    }

    @ParameterizedTest
    @CsvSource({
        "orders, true",
        "tenant%orders, true",
        "orders-eu, false",
        "old-orders, false",
        "pay-eu, true",
        "pay, false",
        "a|b, true",
        "a, false",
        "one%stock, true",
        "two%stock, false"
    })
    void anExclusionMatchesWholeNamesInAnyNamespaceUnlessItNamesOne(String topic, boolean excluded) {
        assertThat(AgentOptions.parse("exclude=orders,exclude=pay-*,exclude=a|b,exclude=one%stock")
                        .excludes(topic))
                .isEqualTo(excluded);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "exclude=a,b # b # exclude=orders,exclude=payments",
                "exclude=a;b # exclude=a;b # one topic or pattern each time",
                "exclude=a.* # exclude=a.* # payments-*",
                "exclude= # exclude= # one topic",
                "poll=5 # poll=5 # from 1s to 30s",
                "poll=0s # poll=0s # from 1s to 30s",
                "retryBusy=no # retryBusy=no # true or false",
                "resendAfter=1 # resendAfter=1 # from 1s to 30s",
                "resendAfter=50ms # resendAfter=50ms # from 300ms",
                "package=a/b # package=a/b # stands for org.apache.rocketmq",
                "pol=5s # pol=5s # exclude, poll, retryBusy, avoid"
            })
    void aBadOptionIsNamedWithWhatToWrite(String text, String option, String advice) {
        assertThatThrownBy(() -> AgentOptions.parse(text)).hasMessageContainingAll("'" + option + "'", advice);
    }
}

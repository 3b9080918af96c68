package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerAddressTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:10911, 127.0.0.1",
        "broker-a.mq:10911, broker-a.mq",
        "[::1]:10911, ::1",
        "::1:10911, ::1",
        "0:0:0:0:0:0:0:1:10911, 0:0:0:0:0:0:0:1",
        "fe80::1%eth0:10911, fe80::1%eth0"
    })
    void theLastColonPartsTheHostFromThePort(String text, String host) {
        assertThat(new BrokerAddress(text).hostPort()).isEqualTo(new HostPort(host, 10911));
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker-a", ":10911", "broker-a:", "broker-a:0", "::abcd"})
    void anAddressWithoutAHostOrAPortIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> new BrokerAddress(text).hostPort());
    }

    @Test
    void bothFormsOfAnIpv6AddressTakeTheSameOuterAddresses() {
        assertThat(OuterAddressMapping.takenAddresses(new BrokerAddress("::1:10911")))
                .isEqualTo(OuterAddressMapping.parse("a", "h:1", "[0::1]:10911").takenAddresses());
    }
}

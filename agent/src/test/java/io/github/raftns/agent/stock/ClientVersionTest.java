package io.github.raftns.agent.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientVersionTest {
    @ParameterizedTest
    @CsvSource({"V4_3_0, 4.3.0", "V4_9_7_SNAPSHOT, 4.9.7", "V5_5_1, 5.5.1"})
    void knownReleasesAreAccepted(String name, String number) throws UnsupportedClientException {
        assertThat(ClientVersion.supported(name)).hasToString(number);
    }

    @ParameterizedTest
    @CsvSource({"V5_5_9, true", "V5_6_0, false"})
    void aLaterReleaseOfFiveIsAcceptedAsUntested(String name, boolean tested) throws UnsupportedClientException {
        assertThat(ClientVersion.supported(name).isTested()).isEqualTo(tested);
    }

    @ParameterizedTest
    @CsvSource({"V5_0_0, false", "V5_1_3, false", "V5_1_4, true", "V5_2_0, true"})
    void aProxyMustBeRecentEnough(String name, boolean supported) throws UnsupportedClientException {
        assertThat(ClientVersion.supported(name).hasSupportedProxy()).isEqualTo(supported);
    }

    @ParameterizedTest
    @ValueSource(strings = {"V3_5_8", "V4_2_0", "V6_0_0", "HIGHER_VERSION"})
    void othersAreRefused(String name) {
        assertThatThrownBy(() -> ClientVersion.supported(name)).hasMessageContaining("from 4.3 to 5.x");
    }
}

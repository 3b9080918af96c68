package io.github.raftns.namesrv.state.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.Language;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientVersionsTest {
    @ParameterizedTest
    @CsvSource({
        "JAVA, -1, #-1, false",
        "JAVA, 0, #0, false",
        "JAVA, 137, 3.x, true",
        "JAVA, 232, 4.1.0, true",
        "JAVA, 252, 4.2.0, true",
        "JAVA, 277, 4.3.2, true",
        "JAVA, 393, 4.9.0, true",
        "JAVA, 395, 4.9.1, false",
        "JAVA, 413, 5.0.0, false",
        "JAVA, 479, 5.3.3, false",
        "JAVA, 611, 5.9.9, false",
        "JAVA, 612, #612, false",
        "GO, 317, #317, false"
    })
    void onlyTheNumbersOfJavaClientsNameAReleaseAndItsBehaviour(
            Language language, int number, String name, boolean stays) {
        assertThat(ClientVersions.name(language, number)).isEqualTo(name);
        assertThat(ClientVersions.staysOnHungNode(language, number)).isEqualTo(stays);
    }
}

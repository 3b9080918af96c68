package io.github.raftns.rpc.tls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateNamesTest {
    @ParameterizedTest
    @CsvSource({
        "ns-1.example, NS-1.example, true",
        "ns-1.example, ns-1.example.other, false",
        "*.example, ns-1.example, true",
        "*.example, a.ns-1.example, false",
        "*.example, example, false",
        "*.0.0.1, 127.0.0.1, false",
        "127.0.0.1, 127.0.0.1, true",
        "0:0:0:0:0:0:0:1, ::1, true"
    })
    void aNameCoversItsHostAndAWildcardOneLabel(String name, String host, boolean covered) {
        assertThat(CertificateNames.covers(name, host)).isEqualTo(covered);
    }
}

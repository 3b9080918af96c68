package io.github.raftns.rpc.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.security.cert.X509Certificate;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SelfSignedCertificateTest {
    /** The lengths of the names take the signed fields through the one-byte and the two-byte long form of DER. */
    @ParameterizedTest
    @ValueSource(ints = {1, 6, 64})
    void aCertificateNamesItsSubjectAndVerifiesWithItsOwnKey(int nameLength) throws TlsFault {
        String name = "n".repeat(nameLength);

        X509Certificate certificate = SelfSignedCertificate.make(name).certificate();

        assertThatNoException().isThrownBy(() -> certificate.verify(certificate.getPublicKey()));
        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=" + name);
        assertThat(certificate.getIssuerX500Principal()).isEqualTo(certificate.getSubjectX500Principal());
        assertThat(certificate.getVersion()).isEqualTo(3);
        assertThat(certificate.getSerialNumber()).isPositive();
        assertThat(certificate.getNotBefore().toInstant()).isEqualTo(Instant.parse("2000-01-01T00:00:00Z"));
        assertThat(certificate.getNotAfter().toInstant()).isEqualTo(Instant.parse("9999-12-31T23:59:59Z"));
    }

    @Test
    void everyCertificateHasANewKeyAndSerialNumber() throws TlsFault {
        X509Certificate first = SelfSignedCertificate.make("raftns").certificate();
        X509Certificate second = SelfSignedCertificate.make("raftns").certificate();

        assertThat(first.getPublicKey()).isNotEqualTo(second.getPublicKey());
        assertThat(first.getSerialNumber()).isNotEqualTo(second.getSerialNumber());
    }
}

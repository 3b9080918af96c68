package io.github.raftns.rpc.tls;

import static io.github.raftns.rpc.tls.Der.INTEGER;
import static io.github.raftns.rpc.tls.Der.OCTET_STRING;
import static io.github.raftns.rpc.tls.Der.SEQUENCE;
import static io.github.raftns.rpc.tls.Der.der;
import static io.github.raftns.rpc.tls.Der.identifier;

import io.github.raftns.rpc.model.Digests;
import io.netty.util.NetUtil;
import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * Makes P-256 keys, and signs certificates with one of them.
 *
 * <p>The JDK has no public API that makes a certificate, and Netty's builders need Bouncy Castle, the JDK's internals
 * or a process of keytool. Bouncy Castle doubles the time of the first signature, which {@code ns keygen} and a node
 * in TLS test mode wait for. So this class writes the few fields of RFC 5280, section 4.1, with {@link Der}. The JDK
 * does the cryptography and parses the result.
 *
 * @param issuer the common name of the key's owner
 */
record CertificateSigner(String issuer, PrivateKey key) {
    private static final int BOOLEAN = 0x01;
    private static final int BIT_STRING = 0x03;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int KEY_IDENTIFIER = 0x80;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int VERSION_FIELD = 0xa0;
    private static final int EXTENSIONS_FIELD = 0xa3;

    private static final byte[] TRUE = der(BOOLEAN, new byte[] {-1});
    private static final byte[] VERSION_3 = der(VERSION_FIELD, der(INTEGER, new byte[] {2}));
    private static final byte[] ECDSA_WITH_SHA256 = der(SEQUENCE, identifier("2a8648ce3d040302"));
    private static final byte[] SUBJECT_KEY_IDENTIFIER = identifier("551d0e");
    private static final byte[] KEY_USAGE = identifier("551d0f");
    private static final byte[] SUBJECT_ALTERNATIVE_NAME = identifier("551d11");
    private static final byte[] BASIC_CONSTRAINTS = identifier("551d13");
    private static final byte[] AUTHORITY_KEY_IDENTIFIER = identifier("551d23");
    private static final byte[] SIGNS_CERTIFICATES = der(BIT_STRING, new byte[] {2, 4});

    private static final int SERIAL_NUMBER_BITS = 128;
    private static final int KEY_IDENTIFIER_BYTES = 20;
    private static final int FIRST_YEAR_WITH_FOUR_DIGITS = 2050;

    static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    /** Returns the extensions that make a certificate an authority's. */
    static byte[] authorityExtensions(PublicKey own) {
        return extensions(
                der(SEQUENCE, BASIC_CONSTRAINTS, TRUE, der(OCTET_STRING, der(SEQUENCE, TRUE))),
                der(SEQUENCE, KEY_USAGE, TRUE, der(OCTET_STRING, SIGNS_CERTIFICATES)),
                der(SEQUENCE, SUBJECT_KEY_IDENTIFIER, der(OCTET_STRING, der(OCTET_STRING, keyIdentifier(own)))));
    }

    /** Returns the extensions of a certificate for these host names and IP addresses. */
    static byte[] hostExtensions(List<String> hosts, PublicKey authority) {
        byte[][] names = hosts.stream().map(CertificateSigner::alternativeName).toArray(byte[][]::new);
        byte[] issuerKey = der(SEQUENCE, der(KEY_IDENTIFIER, keyIdentifier(authority)));
        return extensions(
                der(SEQUENCE, SUBJECT_ALTERNATIVE_NAME, der(OCTET_STRING, der(SEQUENCE, names))),
                der(SEQUENCE, AUTHORITY_KEY_IDENTIFIER, der(OCTET_STRING, issuerKey)));
    }

    /** @param extensions may be empty */
    X509Certificate sign(String subject, PublicKey subjectKey, Instant from, Instant until, byte[] extensions)
            throws GeneralSecurityException {
        BigInteger serialNumber = new BigInteger(SERIAL_NUMBER_BITS, new SecureRandom()).add(BigInteger.ONE);
        byte[] fields = der(
                SEQUENCE,
                VERSION_3,
                der(INTEGER, serialNumber.toByteArray()),
                ECDSA_WITH_SHA256,
                name(issuer),
                der(SEQUENCE, time(from), time(until)),
                name(subject),
                subjectKey.getEncoded(),
                extensions);
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(fields);
        byte[] noUnusedBits = {0};
        byte[] encoded = der(SEQUENCE, fields, ECDSA_WITH_SHA256, der(BIT_STRING, noUnusedBits, signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static byte[] name(String commonName) {
        return new X500Principal("CN=" + Rdn.escapeValue(commonName)).getEncoded();
    }

    private static byte[] alternativeName(String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        return address == null ? der(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII)) : der(IP_ADDRESS, address);
    }

    private static byte[] keyIdentifier(PublicKey key) {
        return Arrays.copyOf(Digests.sha256().digest(key.getEncoded()), KEY_IDENTIFIER_BYTES);
    }

    private static byte[] time(Instant instant) {
        OffsetDateTime time = instant.atOffset(ZoneOffset.UTC);
        boolean twoDigits = time.getYear() < FIRST_YEAR_WITH_FOUR_DIGITS;
        String text =
                time.format(DateTimeFormatter.ofPattern((twoDigits ? "uu" : "uuuu") + "MMddHHmmss'Z'", Locale.ROOT));
        return der(twoDigits ? UTC_TIME : GENERALIZED_TIME, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static byte[] extensions(byte[]... each) {
        return der(EXTENSIONS_FIELD, der(SEQUENCE, each));
    }

    /** Leaves the key out. */
    @Override
    public String toString() {
        return issuer;
    }
}

package io.github.raftns.rpc.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/**
 * Holds a new P-256 key and a certificate that is signed with it and never expires.
 *
 * <p>The JDK has no public API that makes a certificate, and its internal one changes between releases. So this class
 * writes the few fields of RFC 5280, section 4.1, in DER itself. The JDK does the cryptography and parses the result.
 */
public record SelfSignedCertificate(PrivateKey key, X509Certificate certificate) {
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int VERSION_FIELD = 0xa0;

    private static final byte[] VERSION_3 = der(VERSION_FIELD, der(INTEGER, new byte[] {2}));

    /** The identifier is 1.2.840.10045.4.3.2. */
    private static final byte[] ECDSA_WITH_SHA256 =
            der(SEQUENCE, der(OBJECT_IDENTIFIER, HexFormat.of().parseHex("2a8648ce3d040302")));

    /** From the year 2000 to the date that RFC 5280 reserves for no expiry, so that a wrong clock does not matter. */
    private static final byte[] VALIDITY = der(
            SEQUENCE,
            der(UTC_TIME, "000101000000Z".getBytes(StandardCharsets.US_ASCII)),
            der(GENERALIZED_TIME, "99991231235959Z".getBytes(StandardCharsets.US_ASCII)));

    private static final int SERIAL_NUMBER_BITS = 128;

    /**
     * Makes a key and a certificate for the subject {@code CN=commonName}.
     *
     * @throws TlsFault if this JVM has no provider for ECDSA
     */
    public static SelfSignedCertificate make(String commonName) throws TlsFault {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            byte[] encoded = signed(fields(commonName, keys), keys.getPrivate());
            return new SelfSignedCertificate(keys.getPrivate(), (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded)));
        } catch (GeneralSecurityException failed) {
            throw new TlsFault(
                    "this JVM cannot make the certificate of test mode (does it have the module jdk.crypto.ec?): "
                            + TlsFault.reason(failed),
                    failed);
        }
    }

    private static byte[] fields(String commonName, KeyPair keys) {
        byte[] name = new X500Principal("CN=" + commonName).getEncoded();
        BigInteger serialNumber = new BigInteger(SERIAL_NUMBER_BITS, new SecureRandom()).add(BigInteger.ONE);
        return der(
                SEQUENCE,
                VERSION_3,
                der(INTEGER, serialNumber.toByteArray()),
                ECDSA_WITH_SHA256,
                name,
                VALIDITY,
                name,
                keys.getPublic().getEncoded());
    }

    private static byte[] signed(byte[] fields, PrivateKey key) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(fields);
        byte[] noUnusedBits = {0};
        return der(SEQUENCE, fields, ECDSA_WITH_SHA256, der(BIT_STRING, noUnusedBits, signature.sign()));
    }

    /** Encodes one value: its tag, its length (below 64 KiB) and its parts. */
    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        int length = content.size();
        if (length > 0xff) {
            value.write(0x82);
            value.write(length >> 8);
        } else if (length > 0x7f) {
            value.write(0x81);
        }
        value.write(length);
        value.writeBytes(content.toByteArray());
        return value.toByteArray();
    }

    /** Leaves the key out. */
    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}

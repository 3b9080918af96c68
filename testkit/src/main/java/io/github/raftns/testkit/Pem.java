package io.github.raftns.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.util.Base64;

/** Writes certificates and keys as PEM files. */
public final class Pem {
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private Pem() {}

    /** Returns the file. */
    public static Path write(Path file, Certificate certificate) throws IOException, CertificateEncodingException {
        return write(file, "CERTIFICATE", certificate.getEncoded());
    }

    /** Writes the key as PKCS#8 without a password, and returns the file. */
    public static Path write(Path file, PrivateKey key) throws IOException {
        return write(file, "PRIVATE KEY", key.getEncoded());
    }

    private static Path write(Path file, String label, byte[] content) throws IOException {
        return Files.writeString(
                file,
                "-----BEGIN " + label + "-----\n" + LINES.encodeToString(content) + "\n-----END " + label + "-----\n");
    }
}

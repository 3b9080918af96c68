package io.github.raftns.rpc.tls;

import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Writes and reads the blocks of PEM files. One file may hold both certificates and keys. */
final class Pem {
    private static final Pattern KEY = Pattern.compile("-----BEGIN [A-Z ]*KEY-----.*?KEY-----\\s*", Pattern.DOTALL);
    private static final String UTF8_BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";

    private Pem() {}

    static String block(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }

    /** Returns the decoded content of each private key. */
    static List<byte[]> privateKeys(NamedFile file, ByteBuffer pem) throws TlsFault {
        try {
            return Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----([^-]*)-----END ")
                    .matcher(text(pem))
                    .results()
                    .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
                    .filter(content -> content.length > 0)
                    .toList();
        } catch (IllegalArgumentException damaged) {
            throw new TlsFault(file + ": has a private key that is not Base64; copy the file again", damaged);
        }
    }

    static X509Certificate[] certificates(NamedFile file, ByteBuffer content) throws TlsFault {
        byte[] withoutKeys = KEY.matcher(text(content))
                .replaceAll("")
                .replace(UTF8_BYTE_ORDER_MARK, "")
                .getBytes(StandardCharsets.ISO_8859_1);
        X509Certificate[] certificates;
        try {
            certificates = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(withoutKeys))
                    .toArray(X509Certificate[]::new);
        } catch (CertificateException wrong) {
            throw new TlsFault(
                    file + ": holds no certificate that can be read; expected X.509 in PEM: " + TlsFault.reason(wrong),
                    wrong);
        }
        if (certificates.length == 0) {
            throw new TlsFault(file + ": holds no certificate; expected X.509 in PEM");
        }
        return certificates;
    }

    private static String text(ByteBuffer content) {
        return StandardCharsets.ISO_8859_1.decode(content.duplicate()).toString();
    }
}

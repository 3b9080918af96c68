package io.github.raftns.rpc.auth;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.SortedMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes the two signatures that {@code docs/design/wire-protocol.md} describes, in Base64. */
final class Signatures {

    static final String STOCK_FIELD = "Signature";
    static final String NATIVE_FIELD = "raftnsSignature";
    static final String TIME_FIELD = "raftnsTime";

    private Signatures() {}

    /** Signs the values of the fields, without names or separators, and the body. */
    static String stock(String secret, SortedMap<String, String> fields, ByteBuffer body) {
        Mac mac = mac("HmacSHA1", secret);
        fields.values().forEach(value -> mac.update(value.getBytes(StandardCharsets.UTF_8)));
        return finish(mac, body);
    }

    /** Signs the request code, the length-prefixed names and values of the fields, and the body. */
    static String withCode(String secret, int code, SortedMap<String, String> fields, ByteBuffer body) {
        Mac mac = mac("HmacSHA256", secret);
        add(mac, code);
        add(mac, fields.size());
        fields.forEach((name, value) -> {
            add(mac, name);
            add(mac, value);
        });
        return finish(mac, body);
    }

    private static void add(Mac mac, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        add(mac, bytes.length);
        mac.update(bytes);
    }

    private static void add(Mac mac, int number) {
        mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    private static String finish(Mac mac, ByteBuffer body) {
        mac.update(body.duplicate());
        return Base64.getEncoder().encodeToString(mac.doFinal());
    }

    private static Mac mac(String algorithm, String secret) {
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), algorithm));
            return mac;
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JVM must offer " + algorithm, missing);
        }
    }
}

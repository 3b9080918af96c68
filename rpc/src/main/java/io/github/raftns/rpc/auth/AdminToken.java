package io.github.raftns.rpc.auth;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the text of a file {@code admin-token}, which makes its holder an admin. A caller proves that it has the token
 * by a signature of the request's code, time and body, so that the token itself does not travel.
 */
public record AdminToken(String secret) {
    public static final String FILE_NAME = "admin-token";

    /** The ext-field that carries the signature on the remoting port. */
    public static final String FIELD = "raftnsToken";

    /** The header that carries it on the HTTP port. */
    public static final String HEADER = "Raftns-Token";

    /** The purpose for which the cluster's token is derived from the cluster key. */
    public static final String PURPOSE = "admin token";

    private static final String PREFIX = "raftns-";
    private static final String CLUSTER_PREFIX = PREFIX + "cluster-";
    private static final int RANDOM_BYTES = 32;

    /** Returns the token that all nodes with one cluster key accept. */
    public static AdminToken ofCluster(String derivedSecret) {
        return new AdminToken(CLUSTER_PREFIX + derivedSecret);
    }

    /** Makes a token for a node that has no cluster key. */
    public static AdminToken random() {
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        return new AdminToken(PREFIX + "node-" + HexFormat.of().formatHex(random));
    }

    public boolean isOfCluster() {
        return secret.startsWith(CLUSTER_PREFIX);
    }

    /**
     * Returns whether a node of 0.7.0 may have made this token. Such a node checks no signature. Any other token is
     * never sent, or a server could get it by claiming to be such a node.
     */
    public boolean isFromFormerRelease() {
        return !secret.startsWith(PREFIX);
    }

    /** Returns the value of {@link #FIELD} or {@link #HEADER}: the time, a colon and the signature. */
    public String sign(int code, ByteBuffer body, long nowMillis) {
        String time = Long.toString(nowMillis);
        return time + ":" + Signatures.withCode(secret, code, new TreeMap<>(Map.of(Signatures.TIME_FIELD, time)), body);
    }

    /** Returns a received value of {@link #FIELD} or {@link #HEADER} in the form that checks it against a secret. */
    public static SignedRequest signedRequest(String value, int code, ByteBuffer body) {
        int colon = value.indexOf(':');
        Map<String, String> fields = Map.of(
                Signatures.TIME_FIELD,
                value.substring(0, Math.max(0, colon)),
                Signatures.NATIVE_FIELD,
                value.substring(colon + 1));
        return new SignedRequest(code, new TreeMap<>(fields), body);
    }

    /** Compares in constant time. */
    public boolean matches(String offered) {
        return MessageDigest.isEqual(offered.getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
    }

    /** Leaves the secret out. */
    @Override
    public String toString() {
        return "an admin token";
    }
}

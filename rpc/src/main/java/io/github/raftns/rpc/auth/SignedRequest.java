package io.github.raftns.rpc.auth;

import io.github.raftns.rpc.message.ExtensionFields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Checks the signature of a received request that names an access key.
 *
 * @param body may be a view of a receive buffer, which is then valid only while the request is being handled
 */
public record SignedRequest(int code, SortedMap<String, String> fields, ByteBuffer body) {
    /** The field that names the key. A request without it is not signed. */
    public static final String ACCESS_KEY = "AccessKey";

    /** How far the time in a native signature may be from the receiver's clock. */
    public static final Duration CLOCK_DIFFERENCE_MAX = Duration.ofMinutes(5);

    /**
     * The fields that stock peers send without signing them. Brokers sign all, Java clients add the zone after signing,
     * and the Go client leaves its token out.
     */
    private static final List<Set<String>> UNSIGNED_FIELDS =
            List.of(Set.of(), Set.of("__ZONE_NAME", "__ZONE_MODE"), Set.of("SecurityToken"));

    /** Returns the fields without those that let a request be replayed, for messages. */
    public static SortedMap<String, String> withoutProof(SortedMap<String, String> fields) {
        SortedMap<String, String> rest = new TreeMap<>(fields);
        rest.keySet()
                .removeAll(Set.of(Signatures.STOCK_FIELD, Signatures.NATIVE_FIELD, AdminToken.FIELD, "SecurityToken"));
        return rest;
    }

    public String accessKey() {
        return fields.get(ACCESS_KEY);
    }

    /** Returns the signature as it was sent, or an empty text if there is none. */
    public String signature() {
        return fields.getOrDefault(isNative() ? Signatures.NATIVE_FIELD : Signatures.STOCK_FIELD, "");
    }

    /** Returns whether the signature was made with this secret. The comparison takes constant time. */
    public boolean isSignedWith(String secret) {
        SortedMap<String, String> signed = new TreeMap<>(fields);
        if (isNative()) {
            signed.remove(Signatures.NATIVE_FIELD);
            return matches(Signatures.withCode(secret, code, signed, body));
        }
        signed.remove(Signatures.STOCK_FIELD);
        signed.keySet().removeIf(ExtensionFields::isOurs); // ns proxy adds these to what its callers have signed
        for (Set<String> unsigned : UNSIGNED_FIELDS) {
            SortedMap<String, String> rest = new TreeMap<>(signed);
            if ((unsigned.isEmpty() || rest.keySet().removeAll(unsigned))
                    && matches(Signatures.stock(secret, rest, body))) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a native signature's time is close to now. A stock signature has no time and passes. */
    public boolean isCurrent(long nowMillis) {
        if (!isNative()) {
            return true;
        }
        String time = fields.getOrDefault(Signatures.TIME_FIELD, "");
        return time.matches("[0-9]{1,18}")
                && Math.abs(Long.parseLong(time) - nowMillis) <= CLOCK_DIFFERENCE_MAX.toMillis();
    }

    /** Returns whether the signature is that of raftns, which covers the code and the time. */
    public boolean isNative() {
        return fields.containsKey(Signatures.NATIVE_FIELD);
    }

    private boolean matches(String expected) {
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.UTF_8), signature().getBytes(StandardCharsets.UTF_8));
    }

    /** Leaves the signature out. */
    @Override
    public String toString() {
        return "signed request " + code;
    }
}

package io.github.raftns.namesrv.request.access;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Holds the certificate names, the key and the token with which a caller authenticates.
 *
 * @param certificateNames of a certificate that TLS has verified
 * @param encrypted whether the request has travelled under TLS all the way
 */
public record Proof(List<String> certificateNames, Optional<Key> key, Optional<Key> token, boolean encrypted) {
    /**
     * Holds the claim to an access key, or to the admin token.
     *
     * @param madeWith tells whether the signature or password fits a secret
     * @param current false for a signature whose time is too far from this node's
     */
    public record Key(String accessKey, Predicate<String> madeWith, boolean current) {}
}

package io.github.raftns.namesrv.request.access;

import io.github.raftns.rpc.auth.Credentials;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Holds the content of a policy file.
 *
 * @param anonymous the role of callers that show no certificate or key of this policy
 * @param keys by access key
 * @param certificates by name, in lower case
 * @param forMembers signs this node's requests to the remoting ports of the members
 * @param forBrokers signs its probes and notices
 */
public record AccessPolicy(
        AccessMode mode,
        Role anonymous,
        SortedMap<String, Identity> keys,
        SortedMap<String, Identity> certificates,
        Optional<Credentials> forMembers,
        Optional<Credentials> forBrokers) {
    /** The policy of a node without a file. */
    public static final AccessPolicy NONE = new AccessPolicy(
            AccessMode.OFF, Role.ADMIN, new TreeMap<>(), new TreeMap<>(), Optional.empty(), Optional.empty());

    /** The secrets that sample policies once printed, and that copies of those samples may still have. */
    private static final Set<String> PUBLISHED_SECRETS = Set.of("a long random text", "another long random text");

    public AccessPolicy {
        keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
        certificates = Collections.unmodifiableSortedMap(new TreeMap<>(certificates));
    }

    /** Returns a warning for each key that has a secret which anybody can know. */
    public List<String> publishedSecretWarnings() {
        return keys.values().stream()
                .filter(key -> !Collections.disjoint(key.secrets(), PUBLISHED_SECRETS))
                .map(key ->
                        key.name() + " has a secret from an example in the documentation, so anybody can use that key;"
                                + " give it a random one, as from: openssl rand -hex 16")
                .toList();
    }

    /** Returns whether a broker could leave its scope by showing no identity at all. */
    public boolean hasLimitsThatAnonymousCallersLack() {
        return Privilege.REGISTER.isGrantedTo(anonymous)
                && Stream.concat(keys.values().stream(), certificates.values().stream())
                        .anyMatch(identity -> identity.role() == Role.BROKER
                                && !identity.scope().equals(BrokerScope.ALL));
    }

    /**
     * Returns eight digits by which the policies of two nodes can be compared. They depend on the number of secrets but
     * not on their text, since every reader sees them and could otherwise try out guesses.
     */
    public String digest() {
        CRC32 checksum = new CRC32();
        checksum.update(toString().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }
}

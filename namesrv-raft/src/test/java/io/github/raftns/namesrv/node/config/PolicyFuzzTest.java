package io.github.raftns.namesrv.node.config;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.raftns.namesrv.request.access.AccessPolicy;
import io.github.raftns.namesrv.request.access.BrokerScope;
import io.github.raftns.namesrv.request.access.Identity;
import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.testkit.FuzzCorpus;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes {@link AccessPolicyFile#parse}. Only {@link ConfigFault} may be thrown, with one printable line that names the
 * file and shows no secret. A policy that is accepted has no weak secret, limits only brokers, and lets the nodes reach
 * each other.
 */
public final class PolicyFuzzTest {
    private static final Path FILE = Path.of("access.properties");

    /** Begins every secret of the seeds. No name may hold a comma, so it cannot pass into a message as a name. */
    private static final String SECRET = "hidden,";

    private static final String EVERY_LINE = """
            # a comment
            mode=enforce
            anonymous=none
            members.key=nodes
            brokers.accessKey=probes
            brokers.secret=hidden, of the probes
            key.nodes.role=operator
            key.nodes.secret=hidden, of the nodes
            key.nodes.secondSecret=hidden, the former
            key.root.role=admin
            key.root.secret=hidden,\\\\of\\u0020the \\
                admin
            key.root.requireTls=false
            cert.Broker-A.example.role : broker
            cert.broker-a.example.clusters=a, b
            cert.broker-a.example.brokerPrefixes broker-a
            """;

    @Test
    void thePropertiesHoldForTheSeedsAndTheSavedFindings() throws Exception {
        assertEquals(2, AccessPolicyFile.parse(FILE, seeds().get(0)).keys().size(), "the first seed is a valid policy");
        FuzzCorpus.inputs(PolicyFuzzTest.class)
                .forEach((name, input) -> assertDoesNotThrow(() -> fuzzerTestOneInput(input), name));
    }

    public static List<byte[]> seeds() {
        return List.of(
                EVERY_LINE.getBytes(UTF_8),
                EVERY_LINE.getBytes(UTF_16),
                "\uFEFFmode=\"audit\" # for now\r\nanonymous=${ROLE}\r\n".getBytes(UTF_8),
                "mode=off\ranonymous=reader\rmode=off".getBytes(UTF_8));
    }

    public static void fuzzerTestOneInput(byte[] input) {
        AccessPolicy policy;
        try {
            policy = AccessPolicyFile.parse(FILE, input);
        } catch (ConfigFault refused) {
            String message = refused.getMessage();
            assertTrue(message.contains(FILE.toString()), message);
            assertTrue(message.chars().noneMatch(Character::isISOControl), message);
            assertFalse(message.contains(SECRET), message);
            return;
        }
        for (Identity key : policy.keys().values()) {
            assertFalse(key.secrets().isEmpty(), key.name());
            assertTrue(key.secrets().stream().allMatch(secret -> secret.length() >= 8), key.name());
        }
        Stream.concat(policy.keys().values().stream(), policy.certificates().values().stream())
                .filter(identity -> identity.role() != Role.BROKER)
                .forEach(identity -> assertEquals(BrokerScope.ALL, identity.scope(), identity.name()));
        assertTrue(policy.anonymous() != Role.NONE || policy.forMembers().isPresent(), "the nodes have no key");
        assertTrue(policy.digest().matches("[0-9a-f]{8}"), policy.digest());
    }
}

package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.request.access.AccessMode;
import io.github.raftns.namesrv.request.access.AccessPolicy;
import io.github.raftns.namesrv.request.access.BrokerScope;
import io.github.raftns.namesrv.request.access.Identity;
import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.rpc.auth.Credentials;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessPolicyFileTest {
    private static final String SECRET = "s3cret#of:ops=";
    private static final String HEAD = "mode=enforce\nanonymous=reader\n";
    private static final String EXAMPLE =
            HEAD + "key.ops.secret=" + SECRET + "\nkey.ops.role=operator\ncert.broker-a.example.role=broker\n";

    @Test
    void readsKeysAndCertificatesWithTheirRoles() throws ConfigFault {
        AccessPolicy policy = parse(EXAMPLE);

        assertThat(policy.mode()).isEqualTo(AccessMode.ENFORCE);
        assertThat(policy.anonymous()).isEqualTo(Role.READER);
        assertThat(policy.keys())
                .containsOnly(Map.entry(
                        "ops", new Identity("key ops", Role.OPERATOR, BrokerScope.ALL, false, List.of(SECRET))));
        assertThat(policy.certificates().get("broker-a.example").role()).isEqualTo(Role.BROKER);
    }

    @Test
    void readsScopesSecondSecretsAndTheNodesOwnKeys() throws ConfigFault {
        AccessPolicy policy = parse(EXAMPLE + """
                key.ops.secondSecret=the next secret
                cert.broker-a.example.clusters=west, east
                cert.broker-a.example.brokerPrefixes=a-
                key.root.role=admin
                key.root.secret=of the admin
                members.key=ops
                brokers.accessKey=nameserver
                brokers.secret=1234567
                """);

        assertThat(policy.keys().get("ops").secrets()).containsExactly(SECRET, "the next secret");
        assertThat(policy.keys().get("root").requiresTls())
                .as("the default for an admin")
                .isTrue();
        assertThat(policy.certificates().get("broker-a.example").scope())
                .isEqualTo(new BrokerScope(List.of("east", "west"), List.of("a-")));
        assertThat(policy.forMembers()).contains(new Credentials("ops", SECRET));
        assertThat(policy.forBrokers()).contains(new Credentials("nameserver", "1234567"));
    }

    @Test
    void aSecretMayHoldChinesePunctuation() throws ConfigFault {
        String secret = "long\uff0c\u201crandom\u201d";

        assertThat(parse(EXAMPLE.replace(SECRET, secret)).keys().get("ops").secrets())
                .containsExactly(secret);
    }

    @Test
    void aFileAsEditorsSaveItMeansTheSame() throws ConfigFault {
        String typed =
                "\ufeff# who may do what\r\nmode = \"Enforce\"  # since May\r\n\r\nanonymous: reader\r\nkey.ops.role=operator\r\n"
                        + "key.ops.secret = " + SECRET + " \r\ncert.Broker-A.example.role=BROKER";

        assertThat(parse(typed)).isEqualTo(parse(EXAMPLE));
        assertThat(AccessPolicyFile.parse(Path.of("policy"), typed.getBytes(StandardCharsets.UTF_16LE)))
                .isEqualTo(parse(EXAMPLE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mode=audit                                                  | policy:3: mode is given twice, also at policy:1
            key.a.secrethunter2hunter2                                  | policy:3: this line is unknown
            hunter2hunter2                                              | policy:3: this line is unknown
            key.a.role=hunter2hunter2                                   | policy:3: key.a.role has a wrong value; expected one of [none,
            key.a.secret=hunter2hunter2                                 | policy:3: key.a.secret needs a line key.a.role=
            key.a.role=reader                                           | policy:3: key.a.role needs a line key.a.secret=
            key.a.role=reader;key.a.secret=hunter2                      | policy:4: key.a.secret is shorter than 8
            key.a.role=reader;key.a.secret=12345678                     | public sample
            key.a.role=reader;key.a.secret="hunter2hunter2"             | policy:4: key.a.secret has a wrong value; expected the secret alone
            key.a.role=reader;key.a.secret=hunter2hunter2 # old         | policy:4: key.a.secret has a wrong value
            key.a.role=reader;key.a.secret=\u201chunter2hunter2\u201d   | policy:4: key.a.secret has a wrong value with a curly quote
            key.a.role=reader;key.a.secret\uff1dhunter2hunter2          | policy:4: this line has a full-width separator
            cert.a.role=broker;cert.a.clusters=east\uff0cwest           | policy:4: cert.a.clusters has a wrong value with a full-width separator
            cert.a.role=operator;cert.a.clusters=east                   | policy:4: cert.a.clusters can limit only the role broker
            cert.a.role=address-writer                                  | policy:3: cert.a.role is address-writer, so it needs a line brokerNames
            cert.a.role=address_writer                                  | policy:3: cert.a.role has a wrong value; expected one of [none,
            cert.a.role=operator;cert.a.brokerNames=a                   | policy:4: cert.a.brokerNames can limit only the role address-writer
            cert.a.role=broker;cert.a.clusters=                         | policy:4: cert.a.clusters has a wrong value
            cert.a.role=broker;cert.a.brokerPrefixes=a-*                | expected names without wildcards
            members.key=hunter2hunter2                                  | policy:3: members.key must name a key of this file
            key.a.role=admin;key.a.secret=hunter2hunter2;brokers.accessKey=a;brokers.secret=hunter2hunter2 | policy:6: brokers.secret is also the secret of a key
            brokers.secret=hunter2hunter2                               | policy:3: brokers.secret needs a line brokers.accessKey=
            """)
    void aWrongLineIsRefusedWithItsNumberAndCauseButNeverItsValue(String lines, String message) {
        assertThatThrownBy(() -> parse(HEAD + lines.replace(';', '\n')))
                .isInstanceOf(ConfigFault.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2")
                .hasNoSuppressedExceptions();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [broker-a, broker-b]         | broker-a broker-b
            [ "broker-a", "broker-b" ]   | broker-a broker-b
            '[broker-a]'                 | broker-a
            [east]-a, b[1]               | [east]-a b[1]
            []                           | []
            """)
    void aListMayStandInBracketsAndEmptyOnesLiftNoLimit(String written, String names) throws ConfigFault {
        AccessPolicy policy = parse(HEAD + "cert.a.role=address-writer\ncert.a.brokerNames=" + written);

        assertThat(policy.certificates().get("a").scope())
                .isEqualTo(new BrokerScope(List.of(), List.of(), List.of(names.split(" ", -1))));
    }

    @Test
    void anonymousCallersCannotBeAddressWriters() {
        assertThatThrownBy(() -> parse("mode=enforce\nanonymous=address-writer"))
                .hasMessageContaining("policy:2: anonymous cannot be address-writer");
    }

    /** Otherwise {@code ns status} would report differing policies during an upgrade. */
    @Test
    void aPolicyHasTheDigestThatRelease050GivesIt() throws ConfigFault {
        assertThat(parse("mode=enforce\nanonymous=reader\ncert.a.role=broker\ncert.a.clusters=east")
                        .digest())
                .isEqualTo("a6ee90e5");
    }

    @Test
    void neitherTheModeNorTheAnonymousRoleHasADefault() {
        assertThatThrownBy(() -> parse("")).hasMessageContaining("mode is missing");
        assertThatThrownBy(() -> parse("mode=enforce")).hasMessageContaining("anonymous is missing");
    }

    @Test
    void nodesNeedNoKeyOfThePolicyEvenIfAnonymousCallersMayNotRead() throws ConfigFault {
        assertThat(parse("mode=enforce\nanonymous=none").forMembers()).isEmpty();
    }

    @Test
    void theDigestShowsRolesAndTheNumberOfSecretsButNotTheirText() throws ConfigFault {
        String digest = parse(EXAMPLE).digest();

        assertThat(parse(EXAMPLE.replace(SECRET, "another secret")).digest()).isEqualTo(digest);
        assertThat(parse(EXAMPLE.replace("operator", "reader")).digest()).isNotEqualTo(digest);
        assertThat(parse(EXAMPLE + "key.ops.secondSecret=another secret").digest())
                .isNotEqualTo(digest);
        assertThat(parse(EXAMPLE + "members.key=ops").toString()).doesNotContain(SECRET);
    }

    private static AccessPolicy parse(String text) throws ConfigFault {
        return AccessPolicyFile.parse(Path.of("policy"), text.getBytes(StandardCharsets.UTF_8));
    }
}

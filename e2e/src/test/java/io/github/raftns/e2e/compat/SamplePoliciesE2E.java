package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.Page;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the blocks of the security and Kubernetes pages that write a policy, and gives the result to a node. The group
 * {@code containers} runs the rest of the Kubernetes page under that policy.
 */
@Tag(Group.COMPAT)
@Timeout(300)
final class SamplePoliciesE2E {
    private static final String OUTER_ADDRESSES = "Brokers whose pods change their address";

    @AutoClose
    private final Lab lab = Lab.open("sample-policies");

    private final Path directory = lab.directory("operator");
    private RaftnsCluster cluster;

    @ParameterizedTest
    @CsvSource({"SECURITY, The access policy, secrets", "KUBERNETES, Secure it, policy"})
    void eachOperatorGetsPrivateSecretsThatASecondPasteKeeps(Page page, String heading, String folder)
            throws Exception {
        String block = page.block(heading, 1);
        String policy = folder + "/access.properties";
        paste(block, directory);
        Map<String, String> first = secrets(directory.resolve(policy));
        Path another = lab.directory("another-operator");
        paste(block, another);
        paste(block, directory);

        assertThat(secrets(directory.resolve(policy))).isEqualTo(first).containsKey("admin");
        assertThat(first.values())
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(secrets(another.resolve(policy)).values());
        assertThat(Files.getPosixFilePermissions(directory.resolve(folder)))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @ParameterizedTest
    @CsvSource({"SECURITY, The access policy", "KUBERNETES, Secure it"})
    void aNodeRefusesThePolicysLinesIfTheyAreCopiedWithoutTheShell(Page page, String heading) throws Exception {
        Files.write(
                directory.resolve("copied"),
                page.block(heading, 1)
                        .lines()
                        .filter(line -> line.matches("[a-z][\\w.-]+=.*"))
                        .toList());

        RaftnsNode node = startNode("copied");

        assertThat(node.process().awaitEnd(WAIT_LIMIT)).isEqualTo(Lifecycle.REFUSED_EXIT);
        assertThat(node.process().current().output().lines()).anyMatch(line -> line.contains("key.admin.secret"));
    }

    @Test
    void theCommandsOfTheSecurityPageRunWithItsPolicy() throws Exception {
        paste(Page.SECURITY.block("The access policy", 1), directory);
        RaftnsNode node = startNode("secrets/access.properties");
        cluster.awaitReady(WAIT_LIMIT);
        Files.copy(node.dataDirectory().resolve("admin-token"), directory.resolve("copy-of-admin-token"));

        succeeds("status --nodes-only --wait");
        for (String heading : List.of("Our own tools", "The admin token")) {
            assertThat(Page.SECURITY.indentedLines(heading))
                    .isNotEmpty()
                    .allSatisfy(
                            command -> succeeds(command.replace("bin/ns ", "").replaceAll(" --address \\S+", "")));
        }
        String curl = Page.SECURITY.indentedLines("The HTTP port").remove();
        String password =
                secrets(directory.resolve("secrets/access.properties")).get("ops");
        assertThat(paste(
                        curl.replace("ns1.example:29876", node.addressServer()).replace("ops", "ops:" + password)
                                + " --silent --noproxy '*' --output /dev/null --write-out '%{http_code}'",
                        directory))
                .isEqualTo("200");
        succeeds("config set raft.strictBrokerNames true --credentials secrets/admin.yml --tls-ca ca.pem");
        isRefused("config set raft.strictBrokerNames true --credentials secrets/ops.yml --tls-ca ca.pem", "admin");
        isRefused("kv put test key value", "operator");
    }

    @Test
    void theKeysOfTheKubernetesPageMayDoWhatThePageUsesThemFor() throws Exception {
        paste(Page.KUBERNETES.block("Secure it", 1), directory);
        paste(Page.KUBERNETES.block(OUTER_ADDRESSES, 1), directory);
        paste(Page.KUBERNETES.block(OUTER_ADDRESSES, 1), directory);
        startNode("policy/access.properties");
        cluster.awaitReady(WAIT_LIMIT);

        String asInAPod = " --credentials ns/tools.yml --tls-ca ca.pem";
        for (String command : List.of(
                "status --wait",
                "config set raft.strictBrokerNames true",
                "failover adopt --all",
                "upgrade finalize",
                "backup --force " + directory.resolve("cluster.backup"))) {
            succeeds(command + asInAPod);
        }
        succeeds("address set --replace broker-a 127.0.0.1:10911 127.0.0.1:30011 --credentials addresses/tools.yml");
        isRefused("kv put test key value --credentials addresses/tools.yml", "operator");
        Map<String, String> secrets = secrets(directory.resolve("policy/access.properties"));
        assertThat(secrets.values()).doesNotHaveDuplicates();
        assertThat(directory.resolve("broker/key.conf"))
                .hasContent("innerClientAuthenticationCredentials="
                        + StockCredentials.json(new Credentials("brokers", secrets.get("brokers"))));
    }

    private static String paste(String block, Path into) throws InterruptedException {
        return Command.run("env", "--chdir=" + into, "bash", "-ec", block);
    }

    /** Returns the secrets of a policy by the names of their keys. */
    private static Map<String, String> secrets(Path policy) throws IOException {
        return Files.readAllLines(policy).stream()
                .filter(line -> line.contains(".secret="))
                .collect(Collectors.toMap(
                        line -> line.split("\\.", -1)[1], line -> line.substring(line.indexOf('=') + 1)));
    }

    /** Starts a node with TLS, as both pages set it up. */
    private RaftnsNode startNode(String policy) throws Exception {
        TemporaryAuthority authority = RolloutFiles.newAuthority("callers");
        new RolloutFiles(directory).trust(authority);
        Path certificate = directory.resolve("node.pem");
        Path key = directory.resolve("node.key");
        authority.issue(List.of("127.0.0.1"), certificate, key);
        Map<String, String> settings = new HashMap<>(RaftnsNode.WITH_CONTROLLER);
        settings.put("raft.accessPolicy", directory.resolve(policy).toString());

        cluster = RaftnsCluster.start(
                lab,
                1,
                new ReadyzLeaderLookup(),
                settings,
                List.of(
                        "-Dtls.test.mode.enable=false",
                        "-Dtls.server.certPath=" + certificate,
                        "-Dtls.server.keyPath=" + key));
        return cluster.nodes().get(0);
    }

    private void succeeds(String command) throws InterruptedException {
        Lifecycle.ns(lab, cluster, words(command));
    }

    private void isRefused(String command, String neededRole) throws InterruptedException {
        ChildExit exit = Ns.run(lab, cluster, words(command));
        assertThat(exit.code()).as(exit.output()).isOne();
        assertThat(exit.output()).contains("role " + neededRole);
    }

    /** Gives the files that a command names their full paths, because {@code ns} runs in another directory. */
    private String[] words(String command) {
        return Stream.of(command.split(" "))
                .map(word -> Files.isRegularFile(directory.resolve(word))
                        ? directory.resolve(word).toString()
                        : word)
                .toArray(String[]::new);
    }
}

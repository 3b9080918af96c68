package io.github.raftns.e2e.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.lab.rocketmq.UpdateTopicRequest;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Copies topics and groups between brokers of each release, with their ACL or TLS. */
@Tag(Group.COMPAT)
@Timeout(600)
final class SpreadReleasesE2E {
    private static final Credentials ADMIN = new Credentials("administrator", "secret-of-the-administrator");
    private static final String ACCOUNTS =
            "accounts:\n- accessKey: %s\n  secretKey: %s\n  admin: true\n".formatted(ADMIN.accessKey(), ADMIN.secret());

    @AutoClose
    private final Lab lab = Lab.open("spread-releases");

    private SpreadLab servers;
    private BrokerAdmin a;
    private BrokerAdmin b;

    static Stream<StockRelease> withTheOlderAcl() {
        return Stream.of(OtherRelease.V4_7_1, RocketmqVersion.V4_9_7, OtherRelease.V5_1_4);
    }

    @ParameterizedTest
    @MethodSource("withTheOlderAcl")
    void itWorksUnderTheOlderAclAndAStockNameServer(StockRelease release) throws Exception {
        StockNameServer stock = StockNameServer.start(
                lab, release == OtherRelease.V5_1_4 ? RocketmqVersion.V5_5_0 : RocketmqVersion.V4_9_7);
        stock.awaitReady();
        servers = new SpreadLab(lab, stock.address());
        Path home = lab.directory("acl-home");
        StockHome.addLogbackFiles(home);
        Files.writeString(home.resolve("conf/plain_acl.yml"), ACCOUNTS);
        start(release, spec -> spec.with("aclEnable", "true").withFlag("-Drocketmq.home.dir=" + home));
        a.putGroup("billing", ",'retryMaxTimes':3,'consumeBroadcastEnable':false");

        assertThat(copyWithTheAdminsKey()).contains("these NameServers keep no events");
        servers.ns(0, "topics check");
    }

    @ParameterizedTest
    @EnumSource(names = {"V5_3_3", "V5_5_1"})
    void itCopiesAttributesAndPopSettingsUnderTheNewerAclAndInPages(OtherRelease release) throws Exception {
        servers = SpreadLab.withNode(lab);
        start(
                release,
                spec -> spec.withAclTwo(ADMIN)
                        .with("enableSplitMetadata", "true")
                        .with("splitMetadataSize", "3"));
        a.putGroup(
                "billing",
                ",'retryMaxTimes':3"
                        + (release == OtherRelease.V5_5_1 ? ",'attributes':{'+priority.factor':'5'}" : ""));
        a.putPopMode("orders", "billing");
        a.putTopic("batch", 2, 6, "+queue.type=BatchCQ,+message.type=NORMAL");
        a.putTopic("fifo", 2, 6, UpdateTopicRequest.FIFO);
        a.putTopic("salaries", 2, 6, "");
        a.forbid("salaries", "billing");

        assertThat(copyWithTheAdminsKey())
                .containsPattern("fifo +skip: it is ordered")
                .containsPattern("salaries +skip: group billing may not read it");
        assertThat(b.topics()).doesNotContainKeys("fifo", "salaries");
        servers.spread(0, "--apply --wait 0s --topic fifo,salaries" + signingWith(ADMIN));

        assertEqualTopics("batch", "fifo", "salaries");
        assertThat(b.popModes()).isEqualTo(a.popModes());
        assertThat(b.forbidden()).isEqualTo(a.forbidden());

        b.send("orders", 2);
        a.putGroup("late", "");
        a.putOffset("orders", "late", 7);
        assertThat(servers.spread(0, "--apply" + signingWith(ADMIN))).contains("it will read 2 stored messages");
        assertThat(servers.ns(1, "drain broker-b --wait"))
                .contains("its ACL needs a key", "unknown whether messages are left");
        assertThat(servers.ns(0, "drain broker-b --quiet-time 1s --absent-for 0s" + signingWith(ADMIN)))
                .contains("2 unread (orders, group late)");
    }

    @Test
    void itVerifiesBrokersThatEnforceTls() throws Exception {
        servers = SpreadLab.withNode(lab);
        Path files = lab.directory("tls");
        Instant expiry = Instant.now().plus(Duration.ofDays(1));
        TemporaryAuthority authority = new TemporaryAuthority("brokers", expiry.minus(Duration.ofDays(2)), expiry);
        authority.issue(List.of("127.0.0.1"), expiry, files.resolve("broker.pem"), files.resolve("broker.key"));
        Files.writeString(files.resolve("ca.pem"), authority.pem());
        start(
                RocketmqVersion.V5_5_0,
                spec -> spec.withFlag("-Dtls.server.mode=enforcing")
                        .withFlag("-Dtls.test.mode.enable=false")
                        .withFlag("-Dtls.server.certPath=" + files.resolve("broker.pem"))
                        .withFlag("-Dtls.server.keyPath=" + files.resolve("broker.key")));

        assertThat(servers.spread(1, "")).contains("give --broker-tls").hasLineCount(1);
        assertThat(servers.spread(1, "--broker-tls"))
                .contains("TLS failed", "--broker-tls-ca")
                .hasLineCount(1);
        servers.spread(0, "--apply --wait 0s --broker-tls-ca " + files.resolve("ca.pem"));

        assertThat(b.broker().topics()).contains("orders");
    }

    private void start(StockRelease release, UnaryOperator<BrokerSpec> settings) throws InterruptedException {
        RequestSigner signer = RequestSigner.stock(ADMIN);
        a = new BrokerAdmin(
                StockBroker.startWithTopics(
                        lab, settings.apply(servers.master(release, "broker-a")), List.of("orders")),
                signer);
        b = new BrokerAdmin(StockBroker.start(lab, settings.apply(servers.master(release, "broker-b"))), signer);
        servers.awaitRegistered(a.broker(), b.broker());
    }

    /** Returns what the run has printed. */
    private String copyWithTheAdminsKey() throws IOException, InterruptedException {
        a.putOffset("orders", "billing", 7);
        servers.ns(1, "topics check");
        List<JsonNode> before = b.everything();
        assertThat(servers.spread(1, "--apply")).contains("its ACL needs a key").hasLineCount(1);
        assertThat(servers.spread(1, "--apply" + signingWith(new Credentials(ADMIN.accessKey(), "another-secret"))))
                .contains("its ACL refuses the key")
                .doesNotContain(ADMIN.accessKey(), "another-secret")
                .hasLineCount(1);
        assertThat(servers.spread(0, signingWith(ADMIN))).contains("Nothing was changed");
        assertThat(b.everything()).isEqualTo(before);

        String output = servers.spread(0, "--apply --wait 0s" + signingWith(ADMIN));

        assertEqualTopics("orders");
        assertThat(b.group("billing")).isEqualTo(a.group("billing"));
        assertThat(b.offsets("orders", "billing")).containsExactly(0, 0, 0, 0);
        return output;
    }

    private void assertEqualTopics(String... topics) throws IOException {
        for (String topic : topics) {
            assertThat(b.topics()).containsEntry(topic, a.topics().get(topic));
        }
    }

    private String signingWith(Credentials key) {
        return " --broker-credentials "
                + StockCredentials.write(key, lab.directory("keys").resolve("tools.yml"));
    }
}

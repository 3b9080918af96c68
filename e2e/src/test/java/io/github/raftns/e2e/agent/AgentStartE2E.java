package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.awaitWithin;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static io.github.raftns.e2e.it.BrokerScenario.createTopic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Jdks;
import io.github.raftns.e2e.Rounds;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.testkit.Group;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts the agent in each of its three ways, and checks that it leaves nothing behind and stays out when it must. */
@Tag(Group.COMPAT)
@Timeout(600)
final class AgentStartE2E {
    private static Lab serversLab;
    private static TwoBrokers servers;

    private final Lab lab = Lab.open("agent-start");
    private String topic;

    @BeforeAll
    static void startServers() throws InterruptedException {
        serversLab = Lab.open("agent-starts", Duration.ofMinutes(30));
        servers = TwoBrokers.start(serversLab, 1);
    }

    @BeforeEach
    void createItsTopic() throws IOException {
        topic = servers.newTopic(servers.a());
    }

    @AfterEach
    void stopApplications() throws IOException {
        lab.close();
    }

    @AfterAll
    static void stopServers() throws IOException {
        serversLab.close();
    }

    @Test
    void aStaticCallServesAProducerThatHasAlreadyStarted() throws Exception {
        StockApplication application =
                startReady(lab, servers.application("4.7.1").callingAgent().sending(SendMode.SYNC, topic, 40));

        servers.addBrokerAndAwaitSends(application, topic);

        assertStartedOnce(application);
    }

    /** {@link SpringExampleE2E} has Spring Boot 4 in every run. */
    static Stream<Arguments> springReleases() {
        return Rounds.first(1, Arguments.of("2.3.12.RELEASE", "2.1.1"), Arguments.of("3.5.16", "2.3.5"));
    }

    @ParameterizedTest
    @MethodSource("springReleases")
    void aSpringBootJarHasItByTheFlagByADependencyOrByBoth(String boot, String rocketmqSpring) throws Exception {
        ApplicationSpec spec =
                servers.application("spring").onJava(boot.startsWith("2.") ? Jdks.java8() : TestJvm.javaHome());
        Path unchanged = ApplicationJars.spring(lab, boot, rocketmqSpring, false);
        Path withDependency = ApplicationJars.spring(lab, boot, rocketmqSpring, true);

        assertPushesReach(unchanged, spec.withAgent().withFlags("-Draftns.agent.options=poll=30s"));
        assertPushesReach(withDependency, spec.withFlags("-Draftns.agent.options=poll=30s"));
        assertPushesReach(withDependency, spec.withAgent("poll=30s"));
    }

    @Test
    void afterEachHotRestartOfSpringBootTheNewClientsAreServedAndTheFormerOnesForgotten() throws Exception {
        Path jar = ApplicationJars.spring(lab, "3.5.16", "2.3.5", true);
        Path classes = jar.resolveSibling("classes");
        String classPath = classes
                + File.pathSeparator
                + ApplicationJars.unpackLibraries(jar).resolve("*");
        ApplicationSpec spec =
                springWith(topic, servers.application("spring").withFlags("-Draftns.agent.options=poll=30s"));
        StockApplication application = StockApplication.startFrom(lab, spec, classPath);
        awaitSendsTo(application, topic, "broker-a");

        for (int restart = 0; restart < 3; restart++) {
            String former = application.status("start");
            Files.createFile(classes.resolve("change-" + restart));
            awaitState(
                    application, "a restart", () -> !application.status("start").equals(former));
            awaitSendsTo(application, topic, "broker-a");
        }

        addBrokerAndAwaitReads(application, topic);
        assertThat(application.status("raftns.agent.instances")).isEqualTo("2.0");
        assertStartedOnce(application);
    }

    private static ApplicationSpec springWith(String topic, ApplicationSpec spec, String... arguments) {
        return spec.withFlags(
                        "-Dlab.topic=" + topic,
                        "-Drocketmq.name-server=" + servers.cluster().nameServers(),
                        "-Drocketmq.producer.group=lab-producer",
                        "-Dspring.jmx.enabled=true",
                        "-Dspring.devtools.livereload.enabled=false")
                .running("SpringMain", arguments);
    }

    private static void addBrokerAndAwaitReads(StockApplication application, String growing) throws IOException {
        createTopic(servers.b(), growing);

        awaitWithin(
                Duration.ofSeconds(5),
                application,
                "a message from the new broker, long before any poll",
                () -> application.receipts().stream()
                        .anyMatch(receipt -> receipt.broker().equals("broker-b")));
    }

    private void assertPushesReach(Path jar, ApplicationSpec spec) throws Exception {
        String growing = servers.newTopic(servers.a());
        Path properties = Files.writeString(
                lab.directory("spring").resolve("application.properties"),
                "raftns.agent.options=exclude=only-in-spring");
        StockApplication application = StockApplication.startJar(
                lab, springWith(growing, spec, "--spring.config.location=" + properties), jar);
        application.awaitReady();
        awaitSendsTo(application, growing, "broker-a");

        addBrokerAndAwaitReads(application, growing);
        awaitAllConsumed(application, application);
        assertStartedOnce(application, "poll=30s", "exclude=only-in-spring");
        assertThat(application.agentLog())
                .as("lines in Spring Boot's own format")
                .anyMatch(line -> line.matches(".* INFO .*io.github.raftns.agent .*gets pushed routes.*"));
        awaitState(
                application,
                "the meters",
                () -> application.status("raftns.agent.instances.with.pushes").matches("[1-9].*"));
        assertThat(application.status("raftns.agent.pushed.routes")).matches("[1-9].*");
        assertThat(application.status("health")).startsWith("UP").contains("avoidedBrokers=[]");
        application.child().kill();
    }

    @ParameterizedTest
    @CsvSource({
        "4.7.1, '', is active",
        "4.7.1, exclud=orders, is not active: the option 'exclud=orders' is not valid",
        "4.7.1, enabled=false, is not active: it has the option enabled=false",
        "4.2.0, '', is not active: RocketMQ client 4.2.0 is not supported"
    })
    void theApplicationSendsAndItsJvmEndsAfterOneLineOfTheAgent(String client, String options, String line)
            throws Exception {
        StockApplication application = StockApplication.start(
                lab,
                servers.application(client)
                        .onJava(Jdks.java8())
                        .withAgent(options)
                        .running("OneSend", topic));

        assertThat(application.child().awaitExit(AgentScenario.TIMEOUT))
                .as("%s", application.child())
                .isZero();
        assertThat(application.sends()).extracting(Send::broker).containsExactly("broker-a");
        assertThat(application.agentLog())
                .filteredOn(written -> !written.contains("pushed routes"))
                .singleElement()
                .asString()
                .contains(line);
    }

    @Test
    void aClientThatLacksOneMemberLosesOnlyThatPartAndSaysSo() throws Exception {
        ApplicationSpec spec =
                servers.application("4.7.1").withAgent().readingMBean().sending(SendMode.SYNC, topic, 40);
        StockApplication application =
                StockApplication.startFrom(lab, spec, ApplicationJars.withoutHeartbeatLock(lab, spec));
        servers.addBrokerAndAwaitSends(application, topic);

        String parts = "nameservers,routes,sends";
        assertThat(application.agentLog())
                .anyMatch(line -> line.contains("is active") && line.endsWith("Parts: " + parts + "."))
                .anyMatch(line -> line.contains("leaves its part consumers off") && line.contains("lockHeartbeat"));
        assertThat(application.status("ActiveParts")).isEqualTo(parts);
        assertThat(Ns.run(lab, servers.cluster(), "clients").output()).contains("only active parts: " + parts);
    }

    @Test
    void aClientWithARelocatedNettyGetsPushes() throws Exception {
        assertServes(ApplicationJars.relocated(lab, "org.apache.rocketmq"), "poll=30s");
    }

    @Test
    void aRelocatedClientIsServedOnceAnOptionNamesItsPackage() throws Exception {
        Path jar = ApplicationJars.relocated(lab, "shaded.rocketmq");

        StockApplication unserved = StockApplication.startJar(
                lab, servers.application("relocated").withAgent().sending(SendMode.SYNC, topic, 1), jar);
        awaitState(
                unserved,
                "the advice",
                () -> unserved.agentLog().stream()
                        .anyMatch(line -> line.contains("add the option package=shaded.rocketmq")));

        assertServes(jar, "poll=30s,package=shaded.rocketmq");
    }

    private void assertServes(Path jar, String options) throws Exception {
        StockApplication application = StockApplication.startJar(
                lab,
                servers.application("relocated")
                        .withAgent(options)
                        .readingMBean()
                        .sending(SendMode.SYNC, topic, 40),
                jar);
        application.awaitReady();

        servers.addBrokerAndAwaitSends(application, topic);

        assertStartedOnce(application);
        assertThat(Long.parseLong(application.status("PushedRoutes"))).isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClassLoaderIsCollectedOnceItsClientsHaveShutDown(boolean byFlag) throws Exception {
        RaftnsNode node = servers.cluster().nodes().get(0);
        await("no watch")
                .atMost(AgentScenario.TIMEOUT)
                .until(() -> node.meters().of("raftns_watched_topics") == 0);
        Path undeploy = lab.directory("container").resolve("undeploy");
        // The thread of RocketMQ's own logger would keep the loader alive.
        ApplicationSpec spec = servers.application("4.9.7")
                .withFlags("-Drocketmq.client.logUseSlf4j=true", "-XX:SoftRefLRUPolicyMSPerMB=0")
                .running("Container", topic, undeploy.toString());
        StockApplication application = StockApplication.start(lab, byFlag ? spec.withAgent() : spec.callingAgent());
        await("the agent's watch")
                .atMost(AgentScenario.TIMEOUT)
                .until(() -> node.meters().of("raftns_watched_topics") > 0);

        Files.createFile(undeploy);

        application.child().awaitLine("a collected class loader", "UNLOADED"::equals, Duration.ofMinutes(1));
    }
}

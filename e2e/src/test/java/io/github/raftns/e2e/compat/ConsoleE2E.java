package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.scenario.LiveBrokers;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.e2e.Browser;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.SimulatedBrokers;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.wire.DrainRequest;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.RawFrame;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses the web console of real nodes in Chromium. It leaves pictures in {@code target/screenshots}. */
@Tag(Group.COMPAT)
@Timeout(400)
final class ConsoleE2E {

    private static final Duration WAIT_LIMIT = Duration.ofSeconds(90);
    private static final String NO_SIDEWAYS_SCROLLING = "document.documentElement.scrollWidth <= innerWidth";

    private static final Credentials OPERATOR = new Credentials("ops", "lab-secret-of-the-operator");
    private static final Credentials BROKER = new Credentials("brokers", "lab-secret-of-the-brokers");

    /** The words that Chinese operators use as they are, and the commands, keys and files that the texts name. */
    private static final Pattern SAME_IN_CHINESE = Pattern.compile(
            "“ns [a-z ]+”|Broker|Topic|Master|Slave|Leader|Follower|Epoch|SyncStateSet|Controller|RocketMQ|Raft|Java"
                    + "|[Aa]gent|raftns|[KM]iB|namesrvAddr|enableControllerInNamesrv=true|raft\\.controllerPort"
                    + "|ORDER_TOPIC_CONFIG|UTC");

    /** The visible text, without what users and the node have written. */
    private static final String OWN_TEXT = "[...document.body.querySelectorAll('*')]"
            + ".filter(element => element.checkVisibility() && !element.closest('.name, .value, body [lang=en]'))"
            + ".flatMap(element => [element.placeholder, ...[...element.childNodes].map(node => node.nodeValue)])"
            + ".join(' ')";

    @AutoClose
    private final Lab lab = Lab.open("console");

    private Browser browser;
    private RaftnsCluster cluster;
    private NameServerClient client;
    private int brokers;

    private LiveBrokers connected;

    @BeforeEach
    void openBrowser() throws IOException, InterruptedException {
        browser = Browser.start(lab);
    }

    @AfterEach
    void closeBrowserAndClient() throws IOException, InterruptedException {
        if (client != null) {
            client.close();
        }
        if (connected != null) {
            connected.close();
        }
        try (Browser closing = browser) {
            if (closing != null) {
                closing.assertNoScriptErrors();
            }
        }
    }

    @Test
    void aFollowerShowsEveryPanelAndThenTheLossOfNodes() throws Exception {
        startCluster(3);
        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        List<RaftnsNode> followers = cluster.without(leader).nodes();
        RaftnsNode shown = followers.get(0);
        open(shown, "");
        browser.awaitText("#problems", "No broker is registered");

        RestartableProcess hanging = startBrokerProcess();
        for (String name : List.of("broker-a", "broker-b", "broker-c", "broker-d")) {
            register("DefaultCluster", name, name.equals("broker-a") ? "west" : "east", "orders", "payments", name);
        }
        hanging.pause();
        DrainRequest drain =
                DrainRequest.newBuilder().setBroker("broker-c").setDrain(true).build();
        ask(leader, RequestCode.DRAIN_BROKER, Map.of(), drain.toByteArray());
        ask(leader, RequestCode.WIPE_WRITE_PERMISSION, Map.of("brokerName", "broker-d"), new byte[0]);

        checkOverview(shown, leader);
        checkBrokers();
        checkTopicsByKeyboard();
        checkRefresh();
        checkEvents();
        checkClusterChoice();
        checkLostNodes(shown, leader, followers.get(1));
    }

    private void checkOverview(RaftnsNode shown, RaftnsNode leader) throws Exception {
        await("a fence").atMost(WAIT_LIMIT).until(() -> {
            for (int i = 0; i < 20; i++) {
                RawClient.route(shown.address(), "orders", WAIT_LIMIT);
            }
            return browser.text("#problems").contains("billing-0 fenced");
        });
        browser.awaitText("#cluster-tiles", "Leader Node " + leader.id(), "Failures tolerated 1");
        browser.awaitText("#members", leader.id() + " leader active", shown.id() + " (this node) follower active 0");
        browser.awaitText("#broker-tile .bad", "Running brokers 4 of 5 1 fenced, 1 wiped, 1 drained");
        browser.awaitText("#route-tile .warn", "Topics that nobody can send to 1");
        browser.awaitText("#topic-tile", "Topics 7");
        assertThat(browser.text("#overview")).containsSubsequence("nobody can send to", "Problems", "Members");
        browser.awaitText("#problems", "broker-d wiped", "broker-c drained");
        assertThat(browser.text(".sidebar")).contains("rocketmq-dashboard");
        browser.awaitText("#latest-events", "broker fenced billing-0");
        assertThat(browser.text("#traffic figure")).containsPattern("Lookups at this node .* peak [1-9]");
        checkBothLanguages("overview");
        String light = browser.evaluate("getComputedStyle(document.body).backgroundColor");
        browser.prefer("dark");
        assertThat(browser.evaluate("getComputedStyle(document.body).backgroundColor"))
                .isNotEqualTo(light);
        checkBothLanguages("overview-dark");
        browser.prefer("light");
        browser.resize(390, 860);
        browser.awaitTrue(NO_SIDEWAYS_SCROLLING);
        checkBothLanguages("overview-narrow");
        browser.resize(1280, 860);
    }

    private void checkBrokers() throws Exception {
        browser.click("#to-brokers");
        browser.awaitText("#broker-list", "broker-a master live", "broker-c master drained", "broker-d master wiped");
        browser.awaitTrue("document.querySelector('#broker-list progress').value > 0");
        checkBothLanguages("brokers");
        browser.awaitText("#broker-list .tabs", "All 5 Fenced 1 Wiped 1 Drained 1 Live 2");
        browser.click(".tabs a[href$=fenced]");
        browser.awaitText(
                "#broker-list", "billing-0", "closes it for 0 of its 1 topics", "Version 4.9.7", "1 of 1 broker");
    }

    private void checkClusterChoice() throws Exception {
        register("Archive", "archive-a", "east", "archived");
        browser.evaluate("location.hash = '#brokers'");
        browser.awaitText("#broker-list", "archive-a", "broker-a");
        browser.awaitTrue("document.querySelector('#brokers option[value=Archive]')?.parentElement.checkVisibility()");

        browser.click("#brokers option[value=Archive]");

        browser.awaitText("#broker-list", "All 1", "archive-a", "1 of 1 broker");
        checkBothLanguages("brokers-of-cluster");
        browser.evaluate("location.hash = '#topics?cluster=Archive'");
        browser.awaitText("#topic-list", "archived", "1 of 1 topic");
    }

    private void checkTopicsByKeyboard() throws Exception {
        browser.evaluate("document.getElementById('to-groups').focus()");
        browser.type(Browser.TAB + Browser.ENTER);
        browser.awaitText(
                "#topic-list", "Application 3 All 7 Need attention 1", "of-billing-0 not writable", "3 of 3 topics");
        browser.click("#topic-list .list a");
        browser.awaitText("#explanation .finding .badge.bad", "fenced");
        browser.awaitText("#explanation table", "no answer The route still says: read, write");
        checkBothLanguages("topic-fenced");
        browser.type("/ordres" + Browser.ENTER);
        browser.awaitText("#explanation", "no route", "never reported", "Did you mean orders");
        checkBothLanguages("topic-unknown");

        browser.click("#explanation .names a");
        browser.awaitText("#explanation", "writable", "drained broker-c", "wiped broker-d", "8 8 read, write");
        browser.type("/ord");
        browser.awaitText("#topic-list", "orders 4 brokers", "1 of 1 topic");
        checkBothLanguages("topic");
        browser.type(Browser.TAB + Browser.TAB + "west"); // past the choice of a cluster
        browser.awaitText("#explanation", "for a client in zone west", "in another zone");
    }

    private void checkRefresh() throws Exception {
        browser.evaluate("getSelection().selectAllChildren(document.querySelector('#topic-list bdi'))");
        browser.evaluate("document.querySelector('#topic-list .list a').focus()");
        String state = "[getSelection(), document.activeElement.dataset.key,"
                + " ...[...document.querySelectorAll('#topics input')].map(input => input.value)]";
        assertThat(browser.evaluate(state)).isEqualTo("orders,orders,ord,west");

        register("DefaultCluster", "broker-e", "west", "orders", "ordered");

        browser.awaitText("#topic-list", "ordered 1 broker orders 5 brokers");
        browser.awaitText("#explanation", "broker-e");
        assertThat(browser.evaluate(state)).isEqualTo("orders,orders,ord,west");
    }

    private void checkEvents() throws Exception {
        browser.click("#to-events");
        browser.awaitText("#event-list", "broker registered broker-e", "broker fenced billing-0", "write wiped");
        checkBothLanguages("events");
        browser.type("/broker-c");
        browser.awaitText("#event-list", "broker drained broker-c", "The latest 2 events");
        assertThat(browser.text("#event-list time")).matches("[-\\d]{10} [:\\d]{8} UTC.*");
    }

    private void checkLostNodes(RaftnsNode shown, RaftnsNode leader, RaftnsNode other) throws Exception {
        browser.click("#to-overview");
        other.process().kill();
        browser.awaitText("#members", other.id() + " voter silent");
        browser.awaitText("#cluster-banner", "Node " + other.id() + " is down");
        checkBothLanguages("node-down");
        browser.awaitText("#cluster-tiles", "Failures tolerated 0");
        leader.process().kill();
        browser.awaitText("#cluster-tiles", "Leader None", "No quorum");
        browser.awaitText("#leader-notice", "No leader answers");
        browser.awaitText("#problems", "billing-0");
        checkBothLanguages("no-quorum");
        String since = checkEveryViewSaysThatItMayBeOld(
                "Node " + shown.id() + " has no contact with a leader", "no-leader-narrow");
        assertThat(browser.text("#node")).contains("no leader").doesNotContain("ready");

        shown.process().pause();
        browser.awaitText("#banner", "Node " + shown.id() + " does not answer");
        assertThat(browser.text("#problems")).contains("billing-0");
        checkBothLanguages("no-answer");
        assertThat(checkEveryViewSaysThatItMayBeOld("does not answer", "no-answer-narrow"))
                .isEqualTo(since);

        shown.process().kill();
        shown.configure(Map.of("raft.dataDir", lab.directory("new-disk").toString()));
        shown.process().restart();
        browser.awaitText("#banner", "Node " + shown.id() + " is not ready");
        browser.awaitText("#members", "(this node)", "empty");
        browser.awaitText("#leader-notice", "is not serving");
        browser.awaitTrue("document.querySelectorAll('#route-tile *, #broker-tile *').length === 0");
        checkBothLanguages("waiting");
    }

    /** Returns the minute that the banner names. */
    private String checkEveryViewSaysThatItMayBeOld(String why, String picture) throws Exception {
        browser.resize(390, 500);
        for (String view : List.of("groups", "topics", "items", "clients", "events", "overview", "brokers")) {
            browser.evaluate("location.hash = arguments[0]", view);
            browser.awaitTrue("!document.getElementById('" + view + "').hidden");
            browser.evaluate("scrollTo(0, document.body.scrollHeight)");
            browser.awaitText("#banner", why, "What you see may be out of date since 2");
            browser.awaitTrue(isOnScreen("#banner"));
        }
        browser.awaitText("#broker-list", "master was live");
        assertThat(browser.text("#broker-list")).doesNotContain("master live");
        checkBothLanguages(picture);
        browser.resize(1280, 860);
        browser.evaluate("location.hash = 'overview'");
        return browser.text("#banner").replaceAll(".* since (.{16}).*", "$1");
    }

    /** Returns an expression that is true while the element's upper edge is in sight, and both of its sides. */
    private static String isOnScreen(String selector) {
        return "(box => box.top >= 0 && box.top < innerHeight && box.left >= 0 && box.right <= innerWidth)"
                + "(document.querySelector('" + selector + "').getBoundingClientRect())";
    }

    @Test
    void searchesAndListsFollowTheKeyboardTheBackButtonAndANarrowScreen() throws Exception {
        startCluster(1);
        register("DefaultCluster", "broker-a", "west", numbered("t-", 1_100).toArray(String[]::new));
        register("DefaultCluster", "broker-b", "west", "audit");
        open(cluster.nodes().get(0), "#topics");

        String focused = "document.activeElement.dataset.key";
        for (int shown : new int[] {50, 200, 800, 1_000}) {
            browser.awaitText("#topic-list footer", String.format(Locale.ROOT, "%,d of 1,101 topics", shown));
            browser.evaluate("document.querySelector('#topic-list footer a').focus()");
            browser.type(Browser.ENTER);
            browser.awaitTrue(focused + " === 't-" + (shown - 1) + "'"); // audit is the first row
        }
        browser.awaitText("#topic-list footer", "101 of 1,101 topics");
        browser.type(Browser.TAB);
        assertThat(browser.evaluate(focused)).isEqualTo("t-1000");

        String selectSearch = "(input => [input.focus(), input.select()])(document.querySelector('#topics input'))";
        browser.type("/audit " + Browser.ENTER);
        browser.awaitText("#explanation", "Topic audit has a route", "not on every broker");
        browser.evaluate(selectSearch);
        browser.type("t-77");
        browser.awaitText("#topic-list", "11 of 11 topics");
        browser.click("#topic-list .list a");
        browser.awaitText("#explanation h2", "t-77");
        browser.evaluate("history.back()");
        browser.awaitText("#explanation h2", "audit");
        assertThat(browser.evaluate("document.querySelector('#topics input').value"))
                .isEqualTo("audit");

        browser.evaluate(selectSearch);
        browser.type("  " + Browser.ENTER);
        browser.awaitText("#topic-list", "50 of 1,101 topics");
        assertThat(browser.text("#topics")).doesNotContain("blank");

        browser.resize(390, 700);
        browser.click("#topic-list .list a:last-child");
        browser.awaitText("#explanation h2", "t-48");
        browser.awaitTrue(isOnScreen("#explanation h2"));
        checkBothLanguages("topic-narrow");
        browser.evaluate("location.hash = 'events'");
        browser.awaitText("#event-list", "broker registered broker-b");
        browser.awaitTrue(isOnScreen("#event-list .sentence") + " && " + isOnScreen("#event-list td:last-child"));
        checkBothLanguages("events-narrow");
    }

    @Test
    void anOperatorUnderAPolicySeesEveryTopicThatRealBrokersTookAlong() throws Exception {
        Path security = lab.directory("security");
        Path policy = PropertiesFile.write(
                security.resolve("access.properties"),
                Map.of(
                        "mode", "enforce",
                        "anonymous", "reader",
                        "key.ops.role", "operator",
                        "key.ops.secret", OPERATOR.secret(),
                        "key.brokers.role", "broker",
                        "key.brokers.secret", BROKER.secret()));
        Path key = Files.writeString(security.resolve("ops.yml"), "accessKey: ops\nsecretKey: " + OPERATOR.secret());
        cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup(), Map.of("raft.accessPolicy", policy.toString()));
        cluster.awaitReady(WAIT_LIMIT);
        RaftnsNode node = cluster.nodes().get(0);
        List<StockBroker> stock =
                List.of(startSigned("stays", "West"), startSigned("dies", "East"), startSigned("hangs", "East"));
        for (StockBroker broker : stock) {
            broker.awaitRegistered(cluster.addresses());
        }
        browser.open("http://ops:" + OPERATOR.secret() + "@" + node.addressServer() + "/");
        browser.awaitText("#broker-tile", "3 of 3");
        browser.awaitText("#route-tile .plain", "nobody can send to 0");

        stock.get(1).process().kill();
        stock.get(2).process().pause();

        browser.awaitText("#broker-tile", "1 of 3 2 lost");
        String[] lost = Stream.concat(numbered("own-dies-", 20), numbered("own-hangs-", 20))
                .toArray(String[]::new);
        checkBothLanguages("real-overview");
        browser.click("#route-tile a");
        browser.awaitText(
                "#topic-list", Stream.of(lost).map(topic -> topic + " no route").toArray(String[]::new));
        assertThat(browser.text("#topic-list")).doesNotContain("Orders", "cannot be listed");
        browser.click("#topic-list a[data-key=own-hangs-19]");
        browser.awaitText("#explanation", "expired hangs");
        checkBothLanguages("real-unrouted");
        browser.evaluate("location.hash = 'brokers?cluster=West'");
        browser.awaitText("#broker-list", "All 1", "stays", "1 of 1 broker");
        browser.evaluate("location.hash = 'brokers?cluster=East'");
        browser.awaitText("#broker-list", "dies master lost", "hangs master lost", "2 of 2 brokers");

        node.process().kill();
        node.process().restart();
        cluster.awaitReady(WAIT_LIMIT);
        assertThat(Ns.run(lab, cluster, "status").output())
                .contains("Brokers: 1 live, 2 lost.", "without a route")
                .contains(lost);

        ChildExit drain = Ns.run(lab, cluster, "drain", "stays", "--credentials", key.toString());
        assertThat(drain.code()).as(drain.output()).isZero();
        browser.evaluate("location.hash = 'broker?name=stays'");
        browser.awaitText("#broker-mask", "Drained", " by ", "ops");
        browser.awaitText("#broker-topics", "Orders-0 not writable");
        checkBothLanguages("real-drained");
    }

    /** Starts a stock broker with 180 shared topics that sort first, 20 of its own, and a lease of 20 s. */
    private StockBroker startSigned(String name, String clusterName) throws InterruptedException {
        BrokerSpec spec = BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers())
                .inCluster(clusterName)
                .withLocalUsers()
                .with("innerClientAuthenticationCredentials", StockCredentials.json(BROKER))
                .with("enableSlaveActingMaster", "true")
                .with("brokerNotActiveTimeoutMillis", "20000");
        return StockBroker.startWithTopics(
                lab,
                spec,
                Stream.concat(numbered("Orders-", 180), numbered("own-" + name + "-", 20))
                        .toList());
    }

    private static Stream<String> numbered(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i);
    }

    @Test
    void namesAreShownAsTextWhateverTheyHold() throws Exception {
        startCluster(1);
        String markup = "<img src=x onerror=alert(1)>&amp;{0}$&#?=%\"'";
        String steering = "a\u202eb\u0007c\nd";
        String longest = "w".repeat(500);
        for (String name : List.of(markup, steering, longest)) {
            register(name, name, name, name);
        }
        String[] shown = {markup, "a\\u202eb\\u0007c\\u000ad", longest};
        for (String view : List.of("overview", "brokers", "events", "topics")) {
            open(cluster.nodes().get(0), "#" + view + "?hideSystem=false"); // each topic has its broker's name
            browser.awaitText("#" + view, shown);
            checkHarmless(view);
        }
        for (int i = 0; i < shown.length; i++) {
            browser.click("#topic-list .list a:nth-child(" + (i + 1) + ")");
            browser.awaitText("#explanation h2", shown[i]);
            browser.awaitText("#explanation table", shown[i]);
            checkHarmless("explanation-" + i);
        }
    }

    @Test
    void clientsAreListedAndOldOnesAreMarked() throws Exception {
        startCluster(3);
        register("DefaultCluster", "broker-a", "west", "orders");
        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        RaftnsNode follower = cluster.without(leader).nodes().get(0);
        try (Socket old = new Socket(leader.address().host(), leader.address().port());
                Socket withAgent =
                        new Socket(follower.address().host(), follower.address().port())) {
            old.getOutputStream()
                    .write(RawFrame.json("{\"code\":106,\"language\":\"JAVA\",\"version\":355}")
                            .bytes());
            withAgent
                    .getOutputStream()
                    .write(RawClient.frame(
                            RequestCode.CLUSTER_INFO, Map.of("raftns", "1", "raftnsAgent", "<img src=x>\u202e")));
            open(leader, "#clients");
            browser.awaitText("#client-list", "4.7.1 stays on a hung node", "4.9.7 <img src=x>\\u202e", "broker JAVA");
            browser.awaitText("#client-tiles", "With the agent 1", "Would stay on a hung node 1");
            checkHarmless("clients");

            follower.process().pause();
            browser.type("/4.7");
            browser.awaitText("#client-list", "The list is incomplete: node " + follower.id(), "1 group");
            browser.resize(420, 860);
            browser.awaitTrue(NO_SIDEWAYS_SCROLLING);
            checkBothLanguages("clients-narrow");
            follower.process().resume();
        }
    }

    @Test
    void aLostMasterShowsInTheOverviewTheMetricsAndOnItsOwnPage() throws Exception {
        startCluster(1);
        RaftnsNode node = cluster.nodes().get(0);
        RestartableProcess master = startBrokerProcess();
        String clusterName =
                RawClient.brokers(node.address(), WAIT_LIMIT).getBrokers(0).getCluster();
        BrokerIdentity slave = new BrokerIdentity(
                new ClusterName(clusterName),
                new BrokerName("billing-0"),
                new BrokerId(1),
                new BrokerAddress("127.255.255.255:1"));
        client.register(BrokerProfile.of(slave), List.of(), state -> {});
        await("the slave").atMost(WAIT_LIMIT).until(() -> node.meters().of("raftns_brokers") == 2);
        master.kill();

        open(node, "");
        browser.awaitText("#problems", "billing-0 no master", "billing-0 lost", "without unregistering");
        assertThat(node.meters().of("raftns_brokers_lost")).isOne();
        assertThat(node.meters().of("raftns_broker_names_without_master")).isOne();
        checkBothLanguages("problems");
        browser.click("#problems td a");
        browser.awaitText("#broker", "slave 1 no master", "master lost", "of-billing-0", "broker expired");
        checkBothLanguages("broker");

        DrainRequest drain =
                DrainRequest.newBuilder().setBroker("broker-a").setDrain(true).build();
        register("DefaultCluster", "broker-a", "east", "orders");
        ask(node, RequestCode.DRAIN_BROKER, Map.of(), drain.toByteArray());
        browser.click("#to-overview");
        browser.awaitText("#route-tile .warn", "Topics that nobody can send to 2");
        browser.click("#to-brokers");
        browser.awaitText("#broker-list .tabs", "All 3 Lost 1 No master 1 Drained 1");
        browser.click(".tabs a[href$=lost]");
        browser.awaitText("#broker-list", "billing-0 master lost", "1 of 1 broker");
        checkBothLanguages("brokers-lost");
    }

    @Test
    void aKilledBrokerStaysListedAndItsTopicIsCountedUntilItReturns() throws Exception {
        startCluster(1);
        RestartableProcess broker = startBrokerProcess();
        open(cluster.nodes().get(0), "#brokers");
        broker.kill();

        browser.awaitText("#broker-list", "billing-0 master lost", "1 of 1 broker");
        browser.type("/other");
        browser.awaitTrue("!document.querySelector('#broker-list table')");
        browser.click("#to-overview");
        browser.awaitText("#route-tile .bad", "Topics that nobody can send to 1 1 without a route");
        browser.awaitText("#broker-tile .bad", "0 of 1 1 lost");
        checkBothLanguages("overview-no-route");
        browser.click("#route-tile a");
        browser.awaitText("#topic-list", "of-billing-0 no route");
        browser.click("#topic-list .list a");
        browser.awaitText("#explanation", "expired billing-0");
        checkBothLanguages("topic-no-route");
        browser.click("#language");
        browser.awaitText("#explanation", "该 Topic 没有路由。", "最后一个副本因故障被移除", "was removed because");

        broker.restart();
        browser.click("#to-overview");
        browser.awaitText("#route-tile .plain", "无法发送消息的 Topic 0");
    }

    @Test
    void theLanguageFollowsTheBrowserUntilOneIsChosen() throws Exception {
        startCluster(1);
        browser.preferLanguages("de,en,zh-CN");
        open(cluster.nodes().get(0), "");
        browser.awaitText("#overview", "Overview", "No broker is registered");

        browser.preferLanguages("de,zh-CN,en");
        browser.reload();
        browser.awaitText("body", "概览", "尚无 Broker 注册", "本页由语言模型翻译");

        browser.click("#language");
        browser.reload();
        browser.awaitText("#overview", "Overview", "No broker is registered");
    }

    @Test
    void aMasterThatWasReplacedStaysListedAsDownAndItsGroupWarns() throws Exception {
        cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup(), RaftnsNode.WITH_CONTROLLER);
        cluster.awaitReady(WAIT_LIMIT);
        ControlledGroup group = ControlledGroup.start(
                lab, BrokerSpec.master(OtherRelease.V5_5_1, "orders", cluster.nameServers()), 2, cluster.controllers());
        StockBroker master = group.masterIn(group.awaitInSync());
        open(cluster.nodes().get(0), "#groups");
        browser.awaitText("#group-list", "orders", "active", "1, 2", "slave 0 B");
        checkBothLanguages("groups");

        master.process().kill();

        browser.awaitText("#group-list", "no successor", master.address() + " down", "Start replica");
        checkBothLanguages("groups-no-successor");
        browser.resize(390, 860);
        browser.awaitTrue(NO_SIDEWAYS_SCROLLING);
        checkBothLanguages("groups-narrow");
        browser.resize(1280, 860);
        browser.click("#to-overview");
        browser.awaitText("#problems", "orders no successor");
        browser.awaitText("#problems .badge.bad", "down");
        checkBothLanguages("overview-no-successor");
    }

    @Test
    void listsAreSortedNaturallyAndFitTheScreenAndSystemTopicsAreHiddenAtFirst() throws Exception {
        startCluster(1);
        RaftnsNode node = cluster.nodes().get(0);
        for (String name : List.of("broker-10", "broker-2", "rocketmq-production-eu-west-1-broker-07")) {
            register(
                    "DefaultCluster",
                    name,
                    "west",
                    "t10",
                    "t2",
                    "TBW102",
                    "%RETRY%ORDER_SETTLEMENT_CONSUMER_GROUP",
                    name);
        }
        client.putKv("ORDER_TOPIC_CONFIG", "t2", "broker-2:8;<img src=x>");

        open(node, "#topics?topic=t2");
        browser.awaitText("#topic-list", "t2 3 brokers t10 3 brokers", "2 of 2 topics", "Show 5 system topics");
        browser.click("#topic-list footer a");
        browser.awaitText("#topic-list", "7 of 7 topics");
        assertThat(browser.evaluate("document.querySelector('#topic-list .name').innerHTML"))
                .isEqualTo("%RETRY%<wbr>ORDER_<wbr>SETTLEMENT_<wbr>CONSUMER_<wbr>GROUP");
        browser.resize(1366, 860);
        browser.awaitText("#explanation table", "read, write");
        browser.awaitText("#explanation", "ordered (ORDER_TOPIC_CONFIG)");
        checkBothLanguages("long-name");
        browser.awaitTrue(
                "[...document.querySelectorAll('#explanation .scroll')].every(box => box.scrollWidth <= box.clientWidth)");
        browser.click("#to-groups");
        browser.awaitText("#groups", "Failover is off.", "No broker in controller mode has joined.");
        browser.click("#to-items");
        browser.awaitText("#item-list", "ORDER_TOPIC_CONFIG t2 broker-2:8;<img src=x>");
        checkHarmless("items");
        browser.click("#to-brokers");
        browser.resize(390, 860);
        browser.awaitText("#broker-list", "3 of 3 brokers");
        assertThat(browser.evaluate("document.querySelector('#brokers select').checkVisibility()"))
                .as("the choice among one cluster")
                .isEqualTo("false");
        assertThat(browser.text("#broker-list")).containsSubsequence("broker-2", "broker-10");
        checkBothLanguages("brokers-narrow");
        browser.awaitTrue(isOnScreen("#broker-list td:last-child"));
    }

    /** Takes a picture in each language, and finds no word of the one in the other. It leaves the focus where it is. */
    private void checkBothLanguages(String picture) throws Exception {
        String switchLanguage = "document.getElementById('language').click()";
        browser.screenshot(picture);
        browser.evaluate(switchLanguage);
        await("only Chinese")
                .atMost(WAIT_LIMIT)
                .untilAsserted(() -> assertThat(SAME_IN_CHINESE
                                .matcher(browser.evaluate(OWN_TEXT))
                                .replaceAll(""))
                        .doesNotContainPattern("[A-Za-z]{2}"));
        browser.screenshot(picture + "-zh");
        assertThat(browser.evaluate("document.querySelector('main img')")).isEqualTo("null");
        assertThat(browser.evaluate(NO_SIDEWAYS_SCROLLING)).isEqualTo("true");
        browser.evaluate(switchLanguage);
        await("only English")
                .atMost(WAIT_LIMIT)
                .untilAsserted(() ->
                        assertThat(browser.text("main") + browser.text("#node")).doesNotContainPattern("\\p{IsHan}"));
    }

    private void checkHarmless(String picture) throws Exception {
        checkBothLanguages("names-" + picture);
        assertThat(browser.evaluate("document.querySelector('main img')")).isEqualTo("null");
        assertThat(browser.text("main")).doesNotContain("\u202e", "\u0007");
        assertThat(browser.evaluate(NO_SIDEWAYS_SCROLLING)).isEqualTo("true");
    }

    @Test
    void aLargeTableIsSearchedOnTheServer() throws Exception {
        startCluster(1);
        RaftnsNode node = cluster.nodes().get(0);
        // Each topic is on three brokers.
        List<BrokerTable> tables = IntStream.range(0, 300)
                .mapToObj(number -> BrokerTable.of(number, "team" + number / 3, 1_000))
                .toList();
        connected = LiveBrokers.register(node.address(), tables);
        open(node, "#brokers");
        browser.awaitText("#broker-list footer", "50 of 300 brokers");
        browser.click("#broker-list footer a");
        browser.awaitText("#broker-list footer", "200 of 300 brokers");
        browser.type("/broker-299");
        browser.awaitText("#broker-list footer", "1 of 1 broker");

        browser.click("#to-topics");
        browser.awaitText("#topic-list footer", "50 of 100,000 topics");
        browser.type("/m77-00099");
        browser.awaitText("#topic-list footer", "10 of 10 topics");
        browser.click("#topic-list .list a");
        browser.awaitText("#explanation table", "broker-231", "broker-233");
        checkBothLanguages("large");

        String calls = "performance.getEntriesByType('resource').filter(call => call.name.includes('/api/'))";
        assertThat(Double.parseDouble(browser.evaluate("Math.max(..." + calls + ".map(call => call.decodedBodySize))")))
                .as("the bytes of the largest reply, where the names of all topics take over a million")
                .isBetween(1.0, 500_000.0);
    }

    private void startCluster(int size) throws InterruptedException {
        cluster = RaftnsCluster.start(lab, size, new ReadyzLeaderLookup());
        cluster.awaitReady(WAIT_LIMIT);
        client = NameServerClient.connect(cluster.nameServers());
    }

    private void open(RaftnsNode node, String fragment) throws IOException, InterruptedException {
        browser.open("http://" + node.addressServer() + "/" + fragment);
    }

    /** Starts the broker billing-0, and waits until the leader could fence it. */
    private RestartableProcess startBrokerProcess() throws InterruptedException {
        List<String> arguments = List.of(cluster.nameServers(), "1", Integer.toString(lab.freePort()), "billing");
        RestartableProcess process = new RestartableProcess(
                lab,
                "billing",
                lab.directory("billing"),
                new JavaProgram(TestJvm.classPath(), List.of("-Xmx64m"), SimulatedBrokers.class.getName(), arguments),
                Map.of());
        process.current().awaitLine("its registration", "READY"::equals, WAIT_LIMIT);
        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        await("a probe")
                .atMost(WAIT_LIMIT)
                .until(() -> RawClient.brokers(leader.address(), WAIT_LIMIT)
                        .getBrokers(0)
                        .getPathProven());
        return process;
    }

    private void register(String clusterName, String name, String zone, String... topics) {
        brokers++;
        BrokerIdentity identity = new BrokerIdentity(
                new ClusterName(clusterName),
                new BrokerName(name),
                new BrokerId(0),
                new BrokerAddress("127.255.255.255:" + (10_910 + brokers)));
        List<ReportedTopic> table = Stream.of(topics)
                .map(topic -> ReportedTopic.of(new TopicConfig(new TopicName(topic), 8, 8, Permission.of(6), 0)))
                .toList();
        client.register(BrokerProfile.of(identity).inZone(zone), table, state -> {});
        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        await("the registration")
                .atMost(WAIT_LIMIT)
                .until(() -> RawClient.brokers(leader.address(), WAIT_LIMIT).getBrokersList().stream()
                        .anyMatch(row -> row.getName().equals(name)));
    }

    private static void ask(RaftnsNode node, int code, Map<String, String> fields, byte[] body) throws IOException {
        assertThat(RawClient.ask(node.address(), code, fields, body, WAIT_LIMIT).code())
                .isZero();
    }
}

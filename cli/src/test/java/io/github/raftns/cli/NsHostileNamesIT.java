package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.DrainReply;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.Finding;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.RouteEntry;
import io.github.raftns.rpc.wire.TopicExplanation;
import io.github.raftns.rpc.wire.WriteMask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Whoever can register a broker or write an item chooses names; none of them writes lines of its own or steers a
 * terminal.
 */
class NsHostileNamesIT {
    /**
     * A line break, the begin of a terminal's command in both forms, a delete, line separators, and a turn of
     * direction.
     */
    private static final String EVIL = "x\r\nforged\u001b[2J\u009b2J\u007f\u0085\u2028\u2029\u202e";

    /** The same in JSON, as far as JSON demands it. */
    private static final String EVIL_JSON = "x\\r\\nforged\\u001b[2J\u009b2J\u007f\u0085\u2028\u2029\u202e";

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @TempDir
    Path directory;

    private FakeNode ours;

    @BeforeEach
    void everyNameIsHostile() {
        BrokerRow row = BrokerRow.newBuilder()
                .setCluster(EVIL)
                .setName(EVIL)
                .setAddress(EVIL)
                .setHeardBy(EVIL)
                .build();
        ours = cluster.node(1);
        ours.brokers = RegisteredBrokers.newBuilder()
                .addBrokers(row)
                .addMasks(WriteMask.newBuilder().setBrokerName(EVIL + "2").setSinceMillis(1))
                .build();
        ours.topics = "{\"topicList\":[\"" + EVIL_JSON + "\",\"T\"]}";
        String route = "{\"brokerDatas\":[{\"brokerAddrs\":{\"0\":\"" + EVIL_JSON + "\"},\"brokerName\":\"" + EVIL_JSON
                + "\",\"cluster\":\"" + EVIL_JSON + "\"}],\"queueDatas\":[]}";
        cluster.all().forEach(node -> node.routes.put("T", route));
        ours.clusterInfo = "{\"brokerAddrTable\":{\"" + EVIL_JSON + "\":{\"brokerAddrs\":{\"0\":\"" + EVIL_JSON
                + "\"},\"brokerName\":\"" + EVIL_JSON + "\",\"cluster\":\"" + EVIL_JSON
                + "\"}},\"clusterAddrTable\":{\"" + EVIL_JSON + "\":[\"" + EVIL_JSON + "\"]}}";
        ours.kv(EVIL, EVIL, EVIL);
        ours.events = List.of(Event.newBuilder()
                .setSequence(1)
                .setKind(EVIL)
                .setDetail(EVIL)
                .setRequester(EVIL)
                .build());
        ours.drain = request -> DrainReply.newBuilder().addNearNames(EVIL).build();
        ours.explain = request -> TopicExplanation.newBuilder()
                .setSummary(EVIL)
                .addRoute(RouteEntry.newBuilder().setBroker(EVIL))
                .addFindings(Finding.newBuilder()
                        .setBroker(EVIL)
                        .setDetail(EVIL)
                        .setRequester(EVIL)
                        .setAdvice(EVIL))
                .addNearNames(EVIL)
                .build();
        ours.row("topic " + EVIL, "0123456789abcdef0123456789abcdef");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "brokers",
                "brokers x",
                "explain T",
                "explain T --json",
                "events",
                "events --json",
                "drain b",
                "drain b --json",
                "kv list",
                "kv list --json",
                "topics",
                "route T",
                "route T --all",
                "verify --deep",
                "brokers --json",
                "topics --json",
                "route T --json",
                "route T --all --json",
                "verify --deep --json"
            })
    void noNameSteersTheOutput(String command) {
        Ns ns = Ns.ask(cluster.all(), command.split(" "));

        assertThat(ns.out() + ns.err())
                .contains(command.endsWith("--json") ? "forged" : "x\\u000d\\u000aforged\\u001b[2J");
        assertHarmless(ns);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--json"})
    void comparingShowsNamesAsText(String json) throws IOException {
        FakeNode stock = FakeNode.start("stock");
        try {
            stock.topics = "{\"topicList\":[]}";
            Ns ns = json.isEmpty()
                    ? Ns.ask(List.of(ours), "compare", "--stock", stock.address())
                    : Ns.ask(List.of(ours), "compare", json, "--stock", stock.address());

            assertThat(ns.code()).isEqualTo(1);
            assertThat(ns.out()).contains("forged");
            assertHarmless(ns);
        } finally {
            stock.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--dry-run", "--json", "--overwrite"})
    void importingShowsItemsAsText(String option) throws IOException {
        String file = "{\"configTable\":{\"" + EVIL_JSON + "\":{\"" + EVIL_JSON + "\":\"new " + EVIL_JSON + "\"}}}";
        Path path = Files.writeString(directory.resolve("kvConfig.json"), file);

        Ns ns = Ns.ask(List.of(ours), "import-kv", path.toString(), option);

        assertThat(ns.out()).contains("forged");
        assertHarmless(ns);
    }

    @Test
    void aFailedItemIsNamedAsText() throws IOException {
        ours.putsMax = 0;
        String file = "{\"configTable\":{\"" + EVIL_JSON + "\":{\"k\":\"v\"}}}";

        Ns ns = Ns.ask(
                List.of(ours),
                "import-kv",
                Files.writeString(directory.resolve("kv.json"), file).toString());

        assertThat(ns.err()).contains("was not confirmed by").contains("forged");
        assertHarmless(ns);
    }

    @Test
    void controlCharactersInArgumentsAreEscaped() {
        assertHarmless(Ns.ask(cluster.all(), "route", EVIL));
        assertHarmless(Ns.ask(cluster.all(), "route", EVIL, "--all"));
        assertHarmless(Ns.run("brokers", "--timeout", EVIL));
        assertHarmless(
                Ns.ask(cluster.all(), "import-kv", directory.resolve("a\u001bb").toString()));
    }

    @Test
    void jsonSaysWhatTheNamesAre() throws IOException {
        String json = Ns.ask(cluster.all(), "brokers", "--json").out();

        String cluster = "";
        try (JsonParser parser = new JsonFactory().createParser(ObjectReadContext.empty(), json)) {
            while (parser.nextToken() != null && cluster.isEmpty()) {
                if ("cluster".equals(parser.currentName())) {
                    cluster = parser.nextStringValue();
                }
            }
        }
        assertThat(cluster).isEqualTo(EVIL);
    }

    private static void assertHarmless(Ns ns) {
        String all = ns.out() + ns.err();
        assertThat(all.replace(System.lineSeparator(), ""))
                .doesNotMatch("(?s).*[\\p{Cntrl}\u0080-\u009f\u2028\u2029\u202e].*");
        assertThat(all.lines()).noneMatch(line -> line.startsWith("forged"));
    }
}

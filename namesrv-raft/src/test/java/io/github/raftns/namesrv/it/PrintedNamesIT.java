package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gives the names that {@code ns} prints with escapes back to it, on a real node. */
@Timeout(120)
class PrintedNamesIT {
    /** A broker reads its file as Latin-1, and takes the comment for a part of its name. */
    private static final String BROKER =
            new String("broker-b # 备用机房".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);

    private static final String SHOWN = Printable.of(BROKER);
    private static final String ADDRESS = "127.0.0.1:1";

    @AutoClose
    private static Cluster cluster;

    private static Operator ns;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = Cluster.start(directory, 1, Map.of());
        ns = new Operator(cluster);
        cluster.broker("broker-a").withTopics("orders").register(1);
        cluster.broker(BROKER)
                .inCluster("c\u0087")
                .at(ADDRESS)
                .withTopics("t\u0087")
                .register(1);
    }

    @Test
    void aBrokerWithACommentIsSuggestedFirstByEveryCommand() {
        for (String line : new String[] {"drain", "brokers", "topics check -b", "topics spread --to broker-a --from"}) {
            assertThat(ns.fail((line + " broker-b").split(" "))).contains("did you mean '" + SHOWN + "'");
        }
    }

    @Test
    void aBrokerAndItsClusterAreTakenAsPrinted() {
        assertThat(ns.run("brokers")).contains(SHOWN, "c\\u0087");

        assertThat(ns.run("drain", SHOWN)).contains("is drained");
        assertThat(ns.run("undrain", "-b", SHOWN)).contains("permission back");
        assertThat(ns.run("events", "--broker", SHOWN)).contains("broker-drained");
        assertThat(ns.run("brokers", SHOWN, "-c", "c\\u0087")).contains(ADDRESS);
        assertThat(ns.run("topics", "-c", "c\\u0087")).contains("t\\u0087");
    }

    @Test
    void aTopicIsTakenAsPrinted() {
        assertThat(ns.run("route", "t\\u0087")).contains(ADDRESS);
        assertThat(ns.run("topics", "check", "--topic", "t\\u0087,orders")).contains("Every master");
        assertThat(ns.run("topics", "unordered", "--add", "t\\u0087")).containsPattern("t.u0087 +1");
        assertThat(ns.run("topics", "unordered", "--remove", "t\\u0087")).contains("No topic");
    }

    @Test
    void aNameThatIsGoneIsFoundInTheEvents() throws IOException {
        cluster.broker("gone\u0087").withTopics("lost\u0087").register(1);
        cluster.broker("gone\u0087").unregister(1);

        assertThat(ns.fail("explain", "lost\\u0087")).contains("unregistered: gone\\u0087");
        assertThat(ns.run("events", "-b", "gone\\u0087")).contains("broker-unregistered");
    }

    @Test
    void theListOfAddressesCanBeImported(@TempDir Path directory) throws IOException {
        ns.run("address", "set", SHOWN, ADDRESS, "127.0.0.1:5");
        String rows = ns.run("address", "list").replaceAll("(?m)^ns: .*\n", "");
        ns.run("address", "remove", SHOWN, ADDRESS);

        assertThat(ns.run(
                        "address",
                        "import",
                        Files.writeString(directory.resolve("list"), rows).toString()))
                .contains("set " + SHOWN + "@" + ADDRESS);
    }

    @Test
    void aNameThatReallyHoldsTheEscapeWins() {
        ns.run("kv", "put", "n\\u0009", "k\\u0009", "escape");
        ns.run("kv", "put", "n\\u0009", "k\t", "tab in the key");
        ns.run("kv", "put", "n\t", "k\t", "tabs");
        assertThat(ns.run("kv", "get", "n\\u0009", "k\\u0009")).isEqualTo("escape\n");

        ns.run("kv", "delete", "n\\u0009", "k\\u0009");
        assertThat(ns.run("kv", "delete", "n\\u0009", "k\\u0009", "--json")).contains("tab in the key");
    }

    @Test
    void anItemIsChangedUnderItsPrintedNames() {
        ns.run("kv", "put", "m\t", "k\t", "first");
        ns.run("kv", "put", "m\\u0009", "k\\u0009", "changed");

        assertThat(ns.run("kv", "list", "m\t", "--json")).isEqualTo("{\"k\\t\":\"changed\"}\n");
        assertThat(ns.fail("kv", "get", "m\\u0009", "x\\u0009", "--json")).contains("\"kind\":\"not-found\"");
        assertThat(ns.fail("kv", "list", "x\\u0009", "--json")).contains("\"kind\":\"not-found\"");
    }

    @Test
    void aNameThatItsEscapesMakeTooLongIsTakenToo() {
        String name = "x" + "\u0087".repeat(100);
        ns.run("kv", "put", name, name, "found");

        assertThat(ns.run("kv", "get", Printable.of(name), Printable.of(name))).isEqualTo("found\n");
    }
}

package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NsImportKvIT {
    private static final String ORDER = "ORDER_TOPIC_CONFIG";

    @RegisterExtension
    final FakeCluster cluster = new FakeCluster();

    @TempDir
    Path directory;

    @Test
    void everyItemIsWrittenThroughOneNodeAndASecondRunWritesNothing() throws IOException {
        String file = file("{\"configTable\":{\"ORDER_TOPIC_CONFIG\":{\"TA\":\"b1:4;b2:4\",\"TB\":\"\"},"
                + "\"mine\":{\"\\u00e4 key\":\"v\\\"1\"}}}");

        Ns first = Ns.ask(cluster.all(), "import-kv", file);
        Ns second = Ns.ask(cluster.all(), "import-kv", file);

        assertThat(first.err()).isEmpty();
        assertThat(first.code()).isZero();
        assertThat(first.lines())
                .containsExactly(
                        "NAMESPACE           KEY    VALUE      IN THE CLUSTER  WHAT",
                        "ORDER_TOPIC_CONFIG  TA     b1:4;b2:4  -               written",
                        "ORDER_TOPIC_CONFIG  TB     -          -               written",
                        "mine                ä key  v\"1        -               written",
                        "3 items: 3 written (" + cluster.node(1).address() + ")");
        assertThat(second.code()).isZero();
        assertThat(second.lines())
                .containsExactly("3 items: 3 equal (" + cluster.node(1).address() + ")");
        assertThat(cluster.node(1).puts).hasValue(3);
        assertThat(cluster.node(2).puts).hasValue(0);
        assertThat(cluster.node(1).kv("mine", "ä key")).isEqualTo("v\"1");
        assertThat(cluster.node(1).kv(ORDER, "TB")).isEmpty();
    }

    @Test
    void aDryRunShowsThePlanAndWritesNothing() throws IOException {
        cluster.node(1).kv("n", "same", "1");
        cluster.node(1).kv("n", "other", "1");
        String file = file("{\"configTable\":{\"n\":{\"same\":\"1\",\"other\":\"2\",\"new\":\"3\"}}}");

        Ns plain = Ns.ask(cluster.all(), "import-kv", file, "--dry-run");
        Ns overwriting = Ns.ask(cluster.all(), "import-kv", file, "--dry-run", "--overwrite");

        assertThat(plain.code()).isEqualTo(1);
        assertThat(plain.lines())
                .containsExactly(
                        "NAMESPACE  KEY    VALUE  IN THE CLUSTER  WHAT",
                        "n          new    3      -               to be written",
                        "n          other  2      1               differs",
                        "3 items: 1 to be written, 1 equal, 1 differs (nothing was written; asked "
                                + cluster.node(1).address() + ")");
        assertThat(plain.err())
                .isEqualToIgnoringNewLines("ns: 1 item has another value in the cluster; --overwrite replaces it");
        assertThat(overwriting.code()).isZero();
        assertThat(overwriting.out()).contains("1 to be overwritten");
        assertThat(cluster.node(1).puts).hasValue(0);
    }

    @Test
    void aValueThatTheClusterHasOtherwiseIsOverwrittenOnlyOnDemand() throws IOException {
        cluster.node(1).kv("n", "other", "1");
        String file = file("{\"configTable\":{\"n\":{\"other\":\"2\",\"new\":\"3\"}}}");

        Ns plain = Ns.ask(cluster.all(), "import-kv", file);

        assertThat(plain.code()).isEqualTo(1);
        assertThat(plain.out()).contains("other  2      1               not overwritten");
        assertThat(cluster.node(1).kv("n", "other")).isEqualTo("1");
        assertThat(cluster.node(1).kv("n", "new")).isEqualTo("3");

        Ns overwriting = Ns.ask(cluster.all(), "import-kv", file, "--overwrite", "--json");

        assertThat(overwriting.code()).isZero();
        assertThat(overwriting.out())
                .contains("\"counts\":{\"new\":0,\"replaced\":1,\"equal\":1,\"kept\":0,\"failed\":0,\"not_tried\":0,")
                .contains("\"key\":\"other\",\"value\":\"2\",\"here\":\"1\",\"what\":\"overwritten\"");
        assertThat(cluster.node(1).kv("n", "other")).isEqualTo("2");
    }

    @Test
    void lenientJsonIsReadAsByFastjsonAndNullValuesAreCounted() throws IOException {
        String file = file("/* by hand */ {configTable:{'n':{a:'x',1:\"y\",\"gone\":null,\"number\":12,},empty:{},"
                + "none:null},\"other\":[1]}\n");

        Ns ns = Ns.ask(cluster.all(), "import-kv", file);

        assertThat(ns.err()).isEmpty();
        assertThat(ns.code()).isZero();
        assertThat(ns.out()).contains("4 items: 3 written, 1 without a value (");
        assertThat(cluster.node(1).kv("n", "a")).isEqualTo("x");
        assertThat(cluster.node(1).kv("n", "1")).isEqualTo("y");
        assertThat(cluster.node(1).kv("n", "number")).isEqualTo("12");
    }

    static List<Arguments> badFiles() {
        String tooLong = "x".repeat(59_001);
        String umlauts = "ä".repeat(40_000);
        return List.of(
                Arguments.of("", "it is empty; expected: {\"configTable\":{\"namespace\":{\"key\":\"value\"}}}"),
                Arguments.of(" \n ", "the file is blank, at line 2, column 2; expected: {\"configTable\""),
                Arguments.of(
                        "{\"configTable\":{\"n\":{\n\"a\":\"" + "x".repeat(2 << 20) + "\"}}}",
                        "a value is too long or is nested too deeply, at line 2"),
                Arguments.of("{\"configTable\"\uff1a{}}", "column 15; it has a full-width separator"),
                Arguments.of("[]", "the file is not an object, at line 1, column 2"),
                Arguments.of("{}", "there is no 'configTable', at line 1, column 3"),
                Arguments.of("{\"configTable\":7}", "'configTable' is not an object, at line 1, column 17"),
                Arguments.of("{\"configTable\":{\"n\":\"v\"}}", "namespace 'n' is not an object, at line 1, column"),
                Arguments.of(
                        "{\"configTable\":{\n\"n\":{\"k\":[]}}}",
                        "the value of 'k' in namespace 'n' is not a text, at line 2, column 11"),
                Arguments.of(
                        "{\"configTable\":{\"n\":{\"a\":\"1\",\n\"k\":\"v",
                        "it ends in the middle, at line 2, column 7"),
                Arguments.of("{\"configTable\":{\"n\":{\"a\":\"1\"}}", "it ends in the middle, at line 1"),
                Arguments.of("{\"configTable\":{\"n\":{\"a\":\"1\"}}}{", "more follows after the end, at line 1"),
                Arguments.of(
                        "{\"configTable\":{\"n\":{\"a\":\"1\",\"a\":\"2\"}}}",
                        "Duplicate Object property \"a\", at line 1"),
                Arguments.of("{\"configTable\":{\"n\":{\"a\" \"1\"}}}", "at line 1, column 26; expected:"),
                Arguments.of(
                        "{\"configTable\":{\"n\":{\"a\":\"1\",\" \":\"2\"}}}",
                        "item ' ' in namespace 'n' cannot be kept: key is missing or blank, at line 1"),
                Arguments.of(
                        "{\"configTable\":{\"n\":{\"a\":\"" + tooLong + "\"}}}",
                        "item 'a' in namespace 'n' cannot be kept: value has 59001 characters, at most 59000"),
                Arguments.of(
                        "{\"configTable\":{\"n\":{\"a\":\"" + umlauts + "\"}}}",
                        "item 'a' in namespace 'n' cannot be kept: value takes 80000 bytes in a header, at most 59000"),
                Arguments.of(
                        "{\"configTable\":{\"" + "n".repeat(513) + "\":{\"a\":\"1\"}}}",
                        "namespace has 513 characters, at most 512 are accepted"));
    }

    @ParameterizedTest
    @MethodSource("badFiles")
    void aBadFileIsOneMessageAndNothingIsWritten(String content, String message) throws IOException {
        String file = file(content);

        Ns ns = Ns.ask(cluster.all(), "import-kv", file);

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).startsWith("ns: " + file + ": ").contains(message);
        assertThat(ns.err().lines()).hasSize(1);
        assertThat(ns.out()).isEmpty();
        assertThat(cluster.node(1).puts).hasValue(0);
    }

    @Test
    void brokenUtf8IsAMessageToo() throws IOException {
        byte[] bytes = "{\"configTable\":{\"n\":{\"a\":\"x\"}}}".getBytes(StandardCharsets.UTF_8);
        bytes[26] = (byte) 0xff;
        Path file = Files.write(directory.resolve("kvConfig.json"), bytes);

        Ns ns = Ns.ask(cluster.all(), "import-kv", file.toString());

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).contains("the item n", "save it as UTF-8");
        assertThat(ns.err().lines()).hasSize(1);
    }

    @Test
    void theOlderCopyBesideABrokenFileIsNamedAndItsImportSaysWhatItLacks() throws IOException {
        String file = file("{\"configTable\":{\"n\":{\"a\":\"1");
        Path copy =
                Files.writeString(directory.resolve("kvConfig.json.bak"), "{\"configTable\":{\"n\":{\"a\":\"1\"}}}");

        Ns broken = Ns.ask(cluster.all(), "import-kv", file);
        Ns older = Ns.ask(cluster.all(), "import-kv", copy.toString());

        assertThat(broken.code()).isEqualTo(1);
        assertThat(broken.err()).contains("was it cut off?", "Beside it is " + copy);
        assertThat(older.code()).isZero();
        assertThat(older.err()).contains("the last change is not in it");
        assertThat(older.out()).contains("1 item: 1 written");
    }

    @Test
    void aMissingFileIsSaid() {
        Ns ns = Ns.ask(
                cluster.all(), "import-kv", directory.resolve("none.json").toString());

        assertThat(ns.code()).isEqualTo(1);
        assertThat(ns.err()).contains("none.json: there is no such file");
    }

    @Test
    void anErrorInTheMiddleStopsTheImportAndTheNextRunFinishesIt() throws IOException {
        String items = IntStream.range(0, 1_000)
                .mapToObj(i -> "\"k%03d\":\"%d\"".formatted(i, i))
                .collect(Collectors.joining(","));
        String file = file("{\"configTable\":{\"n\":{" + items + "}}}");
        cluster.node(1).putsMax = 40;

        Ns stopped = Ns.ask(cluster.all(), "import-kv", file);

        assertThat(stopped.code()).isEqualTo(1);
        // The writes in flight reach the node in any order.
        String firstRefused = IntStream.range(0, 1_000)
                .mapToObj("k%03d"::formatted)
                .filter(key -> cluster.node(1).kv("n", key) == null)
                .findFirst()
                .orElseThrow();
        assertThat(stopped.err())
                .contains("n/" + firstRefused + " was not confirmed by "
                        + cluster.node(1).address())
                .contains("it answers code 2: system busy; fix that and run the command again");
        assertThat(stopped.out()).contains("1000 items: 40 written", " not tried");
        assertThat(cluster.node(1).puts.get()).isLessThan(300);

        cluster.node(1).putsMax = Integer.MAX_VALUE;
        Ns again = Ns.ask(cluster.all(), "import-kv", file);

        assertThat(again.code()).isZero();
        assertThat(again.out()).contains("1000 items: 960 written, 40 equal");
        assertThat(cluster.node(1).kv).hasSize(1_000);
    }

    @Test
    void moreItemsThanAClusterKeepsAreRefusedBeforeTheFirstWrite() throws IOException {
        String value = "v".repeat(50_000);
        String file = file(IntStream.range(0, 600)
                .mapToObj(number -> "\"key-" + number + "\":\"" + value + "\"")
                .collect(Collectors.joining(",", "{\"configTable\":{\"mine\":{", "}}}")));

        Ns refused = Ns.ask(cluster.all(), "import-kv", file);

        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("its items are too large", "at most 4 MiB");
        assertThat(refused.lines()).isEmpty();
    }

    @Test
    void itemsThatDoNotFitBesideThoseOfTheClusterAreRefusedBeforeTheFirstWrite() throws IOException {
        String value = "v".repeat(50_000);
        IntStream.range(0, 50).forEach(number -> cluster.node(1).kv("theirs", "key-" + number, value));
        String items = IntStream.range(0, 50)
                .mapToObj(number -> "\"key-" + number + "\":\"w" + value + "\"")
                .collect(Collectors.joining(","));
        String beside = file("{\"configTable\":{\"mine\":{" + items + "}}}");

        Ns planned = Ns.ask(cluster.all(), "import-kv", beside, "--dry-run");
        Ns refused = Ns.ask(cluster.all(), "import-kv", beside);

        assertThat(planned.code()).isEqualTo(1);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).isEqualTo(planned.err()).contains("do not fit beside", "at most 4 MiB");
        assertThat(cluster.node(1).puts).hasValue(0);

        String instead = file("{\"configTable\":{\"theirs\":{" + items + "}}}");

        assertThat(Ns.ask(cluster.all(), "import-kv", instead, "--overwrite").code())
                .isZero();
    }

    private String file(String content) throws IOException {
        return Files.writeString(directory.resolve("kvConfig.json"), content).toString();
    }
}

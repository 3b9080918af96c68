package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a file as people save it gives the result of a clean one, or a message that names the cause. */
class PropertiesFileTest {
    private static final String CLUSTER = "raft.clusterId=5a0e6f0e-6c5f-4e9c-9a57-0d6f6d3c1b2a\n";

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "UTF-8, true",
        "UTF-16LE, true",
        "UTF-16BE, true",
        "UTF-32LE, true",
        "UTF-32BE, true",
        "UTF-8, false",
        "GBK, false",
        "ISO-8859-1, false"
    })
    void encodingsAndLineEndsDoNotMatter(String charset, boolean mark) throws Exception {
        String text =
                "bindAddress=127.0.0.2\r\n# caf\u00e9 \u7aef\u53e3\\\rlistenPort=1001 # \u00e9\nrocketmqHome=/\u00e9";

        NodeConfig config = new Invocation(home)
                .file(((mark ? "\ufeff" : "") + text).getBytes(Charset.forName(charset)))
                .read();

        assertThat(config.self().remoting()).hasToString("127.0.0.2:1001");
        assertThat(config.warnings()).singleElement().asString().contains(":4: rocketmqHome");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aWideEncodingNeedsItsMark(String charset) throws Exception {
        Invocation start = new Invocation(home).file("listenPort=1001".getBytes(Charset.forName(charset)));

        assertThatThrownBy(start::read).hasMessageContaining("without a byte-order mark; save it as UTF-8");
    }

    @Test
    void aValueInGbkIsRefusedEvenIfItsOwnBytesAreValidUtf8() throws Exception {
        Invocation start =
                new Invocation(home).file("# \u7aef\u53e3\nraft.dataDir=/\u4e00".getBytes(Charset.forName("GBK")));

        assertThatThrownBy(start::read).hasMessageContaining("line 2 (raft.dataDir)");
    }

    @Test
    void aKeyWithoutEffectMayHoldAnyCharacterOfUtf8() throws Exception {
        NodeConfig config = new Invocation(home)
                .file("rocketmqHome=\u201ca\uff0cb\u201d\ufffd")
                .read();

        assertThat(config.effective()).containsEntry("rocketmqHome", "\u201ca\uff0cb\u201d\ufffd");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GBK", "ISO-8859-1"})
    void aPathInAnEncodingThatCannotBeToldIsRefused(String charset) throws Exception {
        Invocation start = new Invocation(home).file("\nraft.dataDir=/caf\u00e9".getBytes(Charset.forName(charset)));

        assertThatThrownBy(start::read).hasMessageContainingAll("line 2 (raft.dataDir)", "save the file as UTF-8");
    }

    @Test
    void aValueThatIsNotUsedMayHaveAnyEncoding() throws Exception {
        String text = """
                brokerName=X
                productEnvName=X
                tls.server.certPath=/X
                raft.dataDir=/X
                raft.nodeId=X
                raft.nodeId=a
                """;

        NodeConfig config = new Invocation(home)
                .variable("RAFTNS_RAFT_DATA_DIR", "/data")
                .file(text.replace("X", "\u4e2d\u6587").getBytes(Charset.forName("GBK")))
                .read();

        assertThat(config.dataDirectory()).isEqualTo(Path.of("/data"));
        assertThat(config.self().id()).hasToString("a");
        assertThat(config.warnings()).anyMatch(warning -> warning.contains("unknown key brokerName"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft.dataDir\uff1d/data", "\u3000raft.dataDir=/data"})
    void aKeyThatTheEncodingWouldHideIsRefused(String line) throws Exception {
        Invocation start = new Invocation(home).file(line.getBytes(Charset.forName("GBK")));

        assertThatThrownBy(start::read).hasMessageContainingAll("line 1", "save the file as UTF-8");
    }

    static Stream<Arguments> paths() {
        return Stream.of(
                Arguments.of("=/srv/ns \t# the fast one", "/srv/ns"),
                Arguments.of("=/srv/ns#1", "/srv/ns#1"),
                Arguments.of("=/srv/ns \\#1", "/srv/ns #1"),
                Arguments.of("=\"/srv/ns #1\" # quoted", "/srv/ns #1"),
                Arguments.of("\u00a0=\u00a0/srv/ns\u200b", "/srv/ns"),
                Arguments.of("=/srv/ns # \u201cfast\u201d\uff0cnew", "/srv/ns"),
                Arguments.of(" : /srv/\\\n   n\\u0073", "/srv/ns"),
                Arguments.of("=${VOLUME}/ns", "/srv/ns"),
                Arguments.of("=$VOLUME/ns", "/srv/ns"),
                Arguments.of("=${UNSET:-/opt}/ns", "/opt/ns"),
                Arguments.of("='/${VOLUME}'", "/${VOLUME}"),
                Arguments.of("=~/ns", "ns"),
                Arguments.of("= # none yet", "namesrv/raftns-1"));
    }

    @ParameterizedTest
    @MethodSource("paths")
    void aPathIsWhatWasMeant(String afterKey, String meant) throws Exception {
        NodeConfig config = new Invocation(home)
                .variable("VOLUME", "/srv")
                .file("raft.dataDir" + afterKey + "\n")
                .read();

        assertThat(config.dataDirectory()).isEqualTo(home.resolve(meant));
        assertThat(config.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1=a:9876:2;2=b:1:2;3=c:1:2;",
                "\"1 = a:9876:2 , 2=b:1:2 3=c:1:2,\" # all",
                "1=a:9876:2,\\ \n  2=b:1:2,\\ # second\n  #4=d:1:2,\\\n  3=c:1:2"
            })
    void aListIsWhatWasMeant(String peers) throws Exception {
        NodeConfig config = new Invocation(home)
                .file("raft.peers=" + peers + "\n" + CLUSTER)
                .read();

        assertThat(config.effective()).containsEntry("raft.peers", "1=a:9876:2,2=b:1:2,3=c:1:2");
        assertThat(config.warnings()).isEmpty();
    }

    static Stream<Arguments> unclearLines() {
        return Stream.of(
                Arguments.of("raft.dataDir=${UNSET}/ns", ":1: raft.dataDir=${UNSET}/ns refers to UNSET"),
                Arguments.of("raft.dataDir=${UNSET/ns", "has a ${ that is neither"),
                Arguments.of("raft.dataDir=\"/srv/ns", "has a quote that is not closed"),
                Arguments.of("raft.dataDir=~mq/ns", "understood only as ~/"),
                Arguments.of("raft.peers=;", "raft.peers=; is wrong"),
                Arguments.of("raft.peers=1=a:9876:2,\n2=b:1:2,\n3=c:1:2", ":2: this line seems to continue raft.peers"),
                Arguments.of("raft.dataDir=/srv\nraft.logDir=/srv/log", "is inside the data directory"),
                Arguments.of(
                        "raft.dataDir=\u201c/srv/ns\u201d", ":1: raft.dataDir=\u201c/srv/ns\u201d has a curly quote"),
                Arguments.of("raft.dataDir=\"/srv/ns\u201d", "has a curly quote"),
                Arguments.of("bindAddress=\u2018a\u2019", "has a curly quote"),
                Arguments.of("\nraft.dataDir\uff1d/srv/ns", ":2: this line has a full-width separator"),
                Arguments.of("raft.dataDir \uff1a /srv/ns", ":1: this line has a full-width separator"),
                Arguments.of("raft.peers=1=a:9876:2\uff0c2=b:1:2\uff1b3=c:1:2", "3=c:1:2 has a full-width separator"),
                Arguments.of("listenPort=1001\r\n\u001a", ":2: this line has a Ctrl-Z"),
                Arguments.of("\0\0\1\0\0", "is not text"));
    }

    @ParameterizedTest
    @MethodSource("unclearLines")
    void anAmbiguousFileIsRefusedWithTheCause(String text, String cause) throws Exception {
        Invocation start = new Invocation(home).file(text);

        assertThatThrownBy(start::read).isInstanceOf(ConfigFault.class).hasMessageContaining(cause);
    }

    @Test
    void aStockKeyWithoutEffectMayReferToAnything() throws Exception {
        assertThat(new Invocation(home).file("rocketmqHome=${UNSET}").read().effective())
                .containsEntry("rocketmqHome", "${UNSET}");
    }

    @Test
    void theLaterValueOfARepeatedKeyAppliesWithAWarning() throws Exception {
        NodeConfig config = new Invocation(home)
                .file("listenPort=1001\nlistenPort=1002\nraft.nodeId=a\nraft.nodeId=a\n")
                .read();

        assertThat(config.self().remoting().port()).isEqualTo(1002);
        assertThat(config.warnings())
                .singleElement()
                .asString()
                .contains("node.properties:2: listenPort is given twice", "node.properties:1");
    }
}

package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.node.config.FormerReading;
import io.github.raftns.namesrv.node.config.Invocation;
import io.github.raftns.namesrv.node.config.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FormerDataDirectoryTest {
    private static final String DEFAULT = "namesrv/raftns-1";

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"~/ns", "\"ns\"", "ns # fast", "${VOLUME}/ns", "$VOLUME/ns"})
    void aPathWasTakenLiterally(String value) throws Exception {
        NodeConfig config =
                start().variable("VOLUME", "/srv").file("raft.dataDir=" + value).read();

        assertThat(config.formerReading().dataDirectory())
                .isEqualTo(Path.of(value).toAbsolutePath());
    }

    @Test
    void dataUnderTheLiteralPathStopsTheStartUntilThatPathIsQuoted() throws Exception {
        Invocation start = start().file("raft.dataDir=" + home + "/ns # fast");
        assertStarts(start);
        fill("ns # fast");

        assertRefused(start, "ns # fast", "ns");
        assertStarts(start.file("raft.dataDir='" + home + "/ns # fast'"));
    }

    @Test
    void aKeyThatTheEncodingHidLeftTheDataInTheDefaultDirectory() throws Exception {
        fill(DEFAULT);

        assertRefused(start().file("\ufeffraft.dataDir=" + home + "/ns"), DEFAULT, "ns");
        assertRefused(start().file("\ufeffraft.nodeId=2"), DEFAULT, "namesrv/raftns-2");
        assertRefused(start().file("raft.nodeId=2".getBytes(StandardCharsets.UTF_16LE)), DEFAULT, "namesrv/raftns-2");
        assertStarts(start().file("raft.nodeId=2"));
    }

    @Test
    void variablesAndSystemPropertiesWereIgnoredButOptionsWereNotAccepted() throws Exception {
        fillInFormatOne(DEFAULT);

        assertRefused(start().variable("RAFTNS_RAFT_DATA_DIR", "~/ns"), DEFAULT, "ns");
        assertRefused(start().property("raft.nodeId", "2"), DEFAULT, "namesrv/raftns-2");
        assertRefused(start().file("raft.nodeIdFromHostName=true"), DEFAULT, "namesrv/raftns-raftns-2");
        assertStarts(start().option("raft.dataDir", "~/ns"));
        assertStarts(start().option("raft.nodeId", "2"));
    }

    @Test
    void newerDataInTheDefaultDirectoryDoesNotStopANodeThatAVariableSendsElsewhere() throws Exception {
        Files.writeString(fill(DEFAULT).resolve("identity.properties"), "format=2\n");

        assertStarts(start().variable("RAFTNS_RAFT_NODE_ID", "2"));
        assertStarts(start().property("raft.nodeId", "3"));
        assertStarts(start().variable("RAFTNS_RAFT_NODE_ID_FROM_HOST_NAME", "true"));
        assertStarts(start().variable("RAFTNS_RAFT_DATA_DIR", "~/ns"));
        assertStarts(start().variable("RAFTNS_DEFAULT_DATA_DIR", home + "/ns"));
        assertRefused(start().file("\ufeffraft.nodeId=2"), DEFAULT, "namesrv/raftns-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'/data'", "\"/data\"", "'/a' # \"b\"", "/data # it's fast", "${UNSET:-/a}", "'/a\\\\b'"})
    void theSuggestedLineNamesTheFormerDirectory(String value) throws Exception {
        FormerReading former = start().file("raft.dataDir=" + value).read().formerReading();

        assertThat(start().file(former.line().orElseThrow()).read().dataDirectory())
                .isEqualTo(former.dataDirectory());
    }

    @Test
    void noLineIsSuggestedForAPathThatCannotBeWritten() throws Exception {
        assertThat(start().file("raft.dataDir='/${A}'").read().formerReading().line())
                .isEmpty();
    }

    @Test
    void theAdviceNamesTheVariableThatWinsOverTheFile() throws Exception {
        Path former = fillInFormatOne(DEFAULT);

        assertThat(FormerDataDirectory.refusal(
                                start().variable("RAFTNS_RAFT_DATA_DIR", "~/ns").read())
                        .orElseThrow())
                .contains("remove the variable RAFTNS_RAFT_DATA_DIR and write raft.dataDir='" + former + "' in");
    }

    @Test
    void aLinkToTheFormerDirectoryIsThatDirectory() throws Exception {
        Files.createSymbolicLink(home.resolve("ns"), fillInFormatOne(DEFAULT));

        assertStarts(start().variable("RAFTNS_RAFT_DATA_DIR", "~/ns"));
    }

    private Invocation start() {
        return new Invocation(home);
    }

    private Path fill(String directory) throws IOException {
        return Files.createDirectories(home.resolve(directory).resolve("raft")).getParent();
    }

    private Path fillInFormatOne(String directory) throws IOException {
        Path path = fill(directory);
        String id = "5a0e6f0e-6c5f-4e9c-9a57-0d6f6d3c1b2a";
        Files.writeString(
                path.resolve("identity.properties"),
                "format=1\nclusterId=" + id + "\nnodeId=1\ndirectoryId=" + id + "\n");
        return path;
    }

    private void assertRefused(Invocation start, String former, String current) throws Exception {
        assertThat(FormerDataDirectory.refusal(start.read()).orElseThrow())
                .contains("is " + home.resolve(current) + " (", "as " + home.resolve(former) + ",");
    }

    private static void assertStarts(Invocation start) throws Exception {
        assertThat(FormerDataDirectory.refusal(start.read())).isEmpty();
    }
}

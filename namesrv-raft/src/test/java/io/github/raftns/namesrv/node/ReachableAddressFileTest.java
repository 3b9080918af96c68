package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.ReachableAddress;
import io.github.raftns.namesrv.state.codec.Vocabulary;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.testkit.CapturedLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReachableAddressFileTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @TempDir
    Path directory;

    private final ManualTime disk = new ManualTime();
    private final CapturedLog captured = new CapturedLog(ReachableAddressFile.class);

    @AfterEach
    void stopListening() {
        captured.close();
    }

    private ReachableAddressFile paths() {
        return new ReachableAddressFile(directory, disk);
    }

    private Path file() {
        return directory.resolve("proven-paths");
    }

    private static ReachableAddress path(String name, long id, long epoch, String address) {
        return new ReachableAddress(
                new BrokerKey(new BrokerName(name), new BrokerId(id)), new Epoch(epoch), new BrokerAddress(address));
    }

    private void kept(List<ReachableAddress> paths) {
        paths().keep(paths);
        disk.advance(SECOND);
    }

    @Test
    void savedAddressesAreReadBackWithAnyNames() {
        List<ReachableAddress> hostile = Stream.concat(
                        Stream.of(
                                path("end", 0, 0, "raftns proven paths, format 1"),
                                path("a b\tc\nend\n", -1, Long.MAX_VALUE, "[::1]:10911"),
                                path("%41+%", Long.MIN_VALUE, 1, "\u0000\r\u2028\ud83d\ude00\uffff")),
                        Vocabulary.names()
                                .sampleStream()
                                .limit(300)
                                .map(name -> path(name, name.hashCode(), name.length(), name + ":1")))
                .toList();
        kept(hostile);
        assertThat(paths().read()).containsExactlyElementsOf(hostile);

        kept(List.of());
        assertThat(paths().read()).isEmpty();
        assertThat(captured.messages()).isEmpty();
        assertThat(directory.toFile().list()).containsExactly("proven-paths");
    }

    @Test
    void aLineWithoutTheKindOfAnswerStandsForABrokerThatLogsNothing() throws IOException {
        String text = "raftns proven paths, format 1\na 0 7 h%3A1\nb 0 8 h%3A2 REJECTED\nc 0 9 h%3A3 CLOSED\nend\n";
        Files.writeString(file(), text);

        List<ReachableAddress> read = List.copyOf(paths().read());
        Files.delete(file());
        kept(read);

        assertThat(read)
                .extracting(ReachableAddress::answer)
                .containsExactly(ProbeResult.ANSWERED, ProbeResult.REJECTED, ProbeResult.CLOSED);
        assertThat(Files.readString(file())).isEqualTo(text);
    }

    @Test
    void withoutAFileNothingIsKnownAndNothingIsSaid() {
        assertThat(paths().read()).isEmpty();
        assertThat(captured.messages()).isEmpty();
    }

    @Test
    void aFileThatIsTornAnywhereIsNone() throws IOException {
        kept(List.of(path("broker-a", 0, 7, "10.0.0.1:10911"), path("broker-b", 1, 12, "10.0.0.2:10911")));
        byte[] whole = Files.readAllBytes(file());
        for (int length = 0; length < whole.length; length++) {
            Files.write(file(), Arrays.copyOf(whole, length));
            assertThat(paths().read()).as("of %d bytes", length).isEmpty();
            assertThat(captured.messages()).as("lines for %d bytes", length).hasSize(length + 1);
        }
        Files.write(file(), whole);
        assertThat(paths().read()).hasSize(2);
    }

    @Test
    void aMalformedFileIsLoggedAndReadAsEmpty() throws IOException {
        String mark = "raftns proven paths, format 1\n";
        List<String> foreign = List.of(
                "raftns proven paths, format 2\nend\n",
                mark + "a 0 1\nend\n",
                mark + "a 0 1 b c\nend\n",
                mark + "a 0 1 b SILENT\nend\n",
                mark + "a x 1 b\nend\n",
                mark + "a 0 -1 b\nend\n",
                mark + "a 0 99999999999999999999 b\nend\n",
                mark + "%zz 0 1 b\nend\n",
                mark + " 0 1 b\nend\n",
                mark + "a 0 1 " + "b".repeat(1 << 20) + "\nend\n",
                mark + "end\nend\n\n");
        for (String text : foreign) {
            Files.writeString(file(), text);
            assertThat(paths().read()).as(text.substring(0, 32)).isEmpty();
        }
        Files.write(file(), new byte[] {(byte) 0xc3, 0x28});
        assertThat(paths().read()).isEmpty();
        Files.delete(file());
        Files.createDirectories(file().resolve("in the way"));
        assertThat(paths().read()).isEmpty();

        assertThat(captured.messages()).hasSize(foreign.size() + 2).allMatch(line -> line.length() < 1_000);
        assertThat(captured.messages().get(0)).contains("proven-paths").contains("dialled once more");
    }

    @Test
    void aWriteFailureIsLoggedOnceUntilAWriteSucceeds() throws IOException {
        Path obstacle = file().resolve("in the way");
        ReachableAddressFile paths = paths();
        for (int i = 1; i <= 2; i++) {
            Files.createDirectories(obstacle);
            for (int j = 0; j < 5; j++) {
                paths.keep(List.of(path("broker-a", 0, 7, "10.0.0.1:10911")));
                disk.advance(SECOND);
            }
            assertThat(captured.messages()).hasSize(i);

            Files.delete(obstacle);
            Files.delete(file());
            paths.keep(List.of(path("broker-b", 0, i, "10.0.0.1:10911")));
            disk.advance(SECOND);
            assertThat(paths().read()).containsExactly(path("broker-b", 0, i, "10.0.0.1:10911"));
            Files.delete(file());
        }
    }

    @Test
    void aDirectoryThatIsGoneIsALineInTheLog() throws IOException {
        Files.delete(directory);
        kept(List.of(path("broker-a", 0, 7, "10.0.0.1:10911")));
        assertThat(paths().read()).isEmpty();
        assertThat(captured.messages()).hasSize(1);
        Files.createDirectory(directory);
    }

    @Test
    void changesOfOneSecondAreWrittenOnceAndTheLastOfThemCounts() throws IOException {
        ReachableAddressFile paths = paths();
        for (int i = 1; i <= 100; i++) {
            paths.keep(List.of(path("broker-a", 0, i, "10.0.0.1:10911")));
        }
        assertThat(disk.pending()).isEqualTo(1);
        assertThat(file()).as("the caller writes nothing").doesNotExist();
        disk.advance(SECOND);
        assertThat(paths().read()).containsExactly(path("broker-a", 0, 100, "10.0.0.1:10911"));

        byte[] before = Files.readAllBytes(file());
        paths.keep(List.of());
        disk.advance(SECOND.minusMillis(1));
        assertThat(Files.readAllBytes(file())).isEqualTo(before);
        disk.advance(Duration.ofMillis(1));
        assertThat(new String(Files.readAllBytes(file()), StandardCharsets.US_ASCII))
                .isEqualTo("raftns proven paths, format 1\nend\n");
        assertThat(disk.pending()).isZero();
    }
}

package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.IncomingResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that cluster settings start from the configuration file and afterwards follow the log. */
@Timeout(120)
class SettingsIT {
    private static final int UPDATE = 318;
    private static final int READ = 319;
    private static final int VERSION = Release.V5_3.version();

    @TempDir
    Path directory;

    @AutoClose
    private Cluster cluster;

    @BeforeEach
    void start() {
        cluster = Cluster.start(directory, Map.of("orderMessageEnable", "true"));
    }

    @Test
    void aFileSaysWhatANewClusterBeginsWithAndALaterChangeOutlivesEveryRestart() throws IOException {
        allShow("orderMessageEnable=true");

        // as an administration command does, to each in turn
        for (int node : cluster.numbers()) {
            assertThat(ask(node, UPDATE, "orderMessageEnable=false\nsupportActingMaster=true")
                            .code())
                    .isZero();
        }
        allShow("orderMessageEnable=false");
        allShow("supportActingMaster=true");

        for (int node : cluster.numbers()) {
            cluster.stop(node);
        }
        cluster.numbers().forEach(cluster::start);
        cluster.stabilise();
        for (int node : cluster.numbers()) {
            // its file is still of the other opinion
            assertThat(shown(node)).contains("\norderMessageEnable=false\n", "\nsupportActingMaster=true\n");
        }
        cluster.verify();
    }

    @Test
    void aLineBreakInAValueChangesNothingAndIsWrittenNowhere() throws IOException {
        int node = cluster.followers().get(0);
        allShow("orderMessageEnable=true");
        String before = shown(node);
        for (String body : new String[] {
            "productEnvName=a\\nkvConfigPath=/smuggled",
            "orderMessageEnable=false\\nkvConfigPath=/smuggled",
            "orderMessageEnable=false\nproductEnvName=/smuggled"
        }) {
            IncomingResponse answer = ask(node, UPDATE, body);
            assertThat(answer.code()).as(body).isEqualTo(1);
            assertThat(answer.remark()).as(body).doesNotContain("\n");
        }
        assertThat(ask(node, UPDATE, "orderMessageEnable=false\nkvConfigPath=/smuggled")
                        .code())
                .isEqualTo(16);

        assertThat(shown(node)).isEqualTo(before);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .as(file.toString())
                        .doesNotContain("smuggled");
            }
        }
    }

    private void allShow(String line) {
        for (int node : cluster.numbers()) {
            Cluster.await(Cluster.WAIT_LIMIT)
                    .untilAsserted(() -> assertThat(shown(node)).contains("\n" + line + "\n"));
        }
    }

    private String shown(int node) throws IOException {
        IncomingResponse answer = ask(node, READ, "");
        assertThat(answer.code()).isZero();
        return StandardCharsets.UTF_8.decode(answer.body().buffer()).toString();
    }

    private IncomingResponse ask(int node, int code, String body) throws IOException {
        try (StockConnection connection =
                new StockConnection(cluster.member(node).remoting())) {
            return connection.ask(code, VERSION, new TreeMap<>(), body.getBytes(StandardCharsets.UTF_8));
        }
    }
}

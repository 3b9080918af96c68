package io.github.raftns.namesrv.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads files that were made for a stock NameServer. */
final class StockKeysTest {
    @TempDir
    private Path directory;

    @Test
    void everyKeyThatStockPrintsIsKnown() throws Exception {
        Path printed =
                Path.of(getClass().getResource("/stock/printed.properties").toURI());

        assertThat(ConfigFile.read(printed, directory, new Properties()).warnings())
                .noneMatch(warning -> warning.contains("unknown key"))
                .filteredOn(warning -> warning.contains("no effect"))
                .singleElement()
                .asString()
                .contains("clientWorkerThreads", "serverWorkerThreads");
    }

    @Test
    void valuesThatMayHoldCredentialsAreNotShown() throws Exception {
        Path file = Files.writeString(directory.resolve("namesrv.properties"), """
                socksProxyConfig={"127.0.0.0/8":{"addr":"127.0.0.1:1080","password":"hunter2"}}
                metricsGrpcExporterHeader=Authorization:hunter2
                """);

        NodeConfig config = ConfigFile.read(file, directory, new Properties());

        assertThat(config.warnings())
                .singleElement()
                .asString()
                .contains("socksProxyConfig", "metricsGrpcExporterHeader")
                .doesNotContain("hunter2");
        assertThat(config.effective().values()).noneMatch(value -> value.contains("hunter2"));
    }
}

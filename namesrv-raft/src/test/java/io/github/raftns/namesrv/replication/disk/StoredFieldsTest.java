package io.github.raftns.namesrv.replication.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.rpc.offline.OfflineDirectory;
import io.github.raftns.store.Disk;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Decodes the golden bytes, so that a new table or command that {@code ns inspect} cannot show fails here. */
class StoredFieldsTest {
    @Test
    void everyGoldenRowIsDecoded() throws Exception {
        List<OfflineDirectory.Row> rows = new ArrayList<>();
        for (Path file : golden("row-")) {
            List<byte[]> lines = Files.readAllLines(file).stream()
                    .map(HexFormat.of()::parseHex)
                    .toList();
            if (!file.endsWith("row-1-applied.hex")) {
                rows.addAll(StoredFields.rows(StateRows.keyText(lines.get(0)), lines.get(1)));
            }
        }

        assertThat(rows)
                .filteredOn(row -> row.key().equals("topics/broker-a/117/Uz"))
                .singleElement()
                .asString()
                .contains("readQueues=8", "scope=__global__");
    }

    @Test
    void everyGoldenCommandIsDecoded() throws Exception {
        List<String> types = new ArrayList<>();
        for (Path file : golden("command-")) {
            byte[] command = HexFormat.of().parseHex(Files.readString(file).replaceAll("\\s", ""));
            types.add(StoredFields.entry(1, 1, command).type());
        }

        assertThat(types).contains("registerBroker", "changeSettings", "sequencedWrite", "purgeRows");
    }

    private List<Path> golden(String prefix) throws URISyntaxException {
        return Disk.list(Path.of(getClass().getResource("/golden").toURI())).stream()
                .filter(file -> file.getFileName().toString().startsWith(prefix))
                .toList();
    }
}

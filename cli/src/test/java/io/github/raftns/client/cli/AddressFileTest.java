package io.github.raftns.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.model.OuterAddressMapping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressFileTest {
    @TempDir
    private Path directory;

    @Test
    void commentsBlankLinesAndWhatEditorsAddAreSkipped() throws Exception {
        assertThat(AddressFile.read(write("\ufeff# brokers\r\n\r\n a#1\tin:1\u00a0 mq:1 # first\r\nb [::1]:2 [::2]:2")))
                .map(AddressPlan.Wanted::mapping)
                .containsExactly(
                        OuterAddressMapping.parse("a#1", "in:1", "mq:1"),
                        OuterAddressMapping.parse("b", "[::1]:2", "[::2]:2"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "b in:2 | expected NAME REGISTERED OUTER",
                "b 0 in:2 mq:2 | expected NAME REGISTERED OUTER",
                "b in mq:2 | the registered address 'in' is not",
                "b in:2 mq | the outer address 'mq' is malformed",
                "a in:1 mq:2 | a at in:1 is also on line 1"
            })
    void aWrongLineIsNamed(String line, String problem) throws IOException {
        Path file = write("a in:1 mq:1\n" + line);

        assertThatThrownBy(() -> AddressFile.read(file)).hasMessageStartingWith(file + ":2: " + problem);
    }

    @Test
    void aFileWithoutMappingsIsRefusedSoThatItPrunesNothing() {
        assertThatThrownBy(() -> AddressFile.read(write("# none\n"))).hasMessageContaining("has no mappings");
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("addresses.txt"), text);
    }
}

package io.github.raftns.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.auth.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialsFileTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# Licensed to somebody\n\naccessKey: ops\nsecretKey: a#b:c\n",
                "\ufeff---\r\nsecretKey : \"a#b:c\" # since May\r\n  accessKey:'ops'",
                "accessKey=ops   # the team's\nsecretKey=a#b:c \n"
            })
    void readsTheKeyAsPeopleWriteIt(String text) throws IOException, CliFailure {
        assertThat(CredentialsFile.read(file(text))).isEqualTo(new Credentials("ops", "a#b:c"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            accessKey: ops                                         | has no line
            accessKey: ops;hunter2                                 | tools.yml:2: expected
            accessKey: ops;secretKey:                              | tools.yml:2: expected
            accessKey: ops;secretKey: "hunter2                     | tools.yml:2: expected
            accessKey: ops;secretKey: hunter2;secretKey: hunter22  | tools.yml:3: secretKey is given twice
            """)
    void aWrongFileIsRefusedWithoutShowingItsText(String lines, String message) {
        assertThatThrownBy(() -> CredentialsFile.read(file(lines.replace(';', '\n'))))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("tools.yml"), text);
    }
}

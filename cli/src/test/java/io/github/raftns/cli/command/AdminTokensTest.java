package io.github.raftns.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdminTokensTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-32BE"})
    void aMarkAndALineEndAreNoPartOfTheToken(String charset) throws IOException, CliFailure {
        assertThat(AdminTokens.read(file("\ufeffraftns-hunter2\r\n", charset)).secret())
                .isEqualTo("raftns-hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "\u201craftns-hunter2\u201d, UTF-8, since it has a curly quote",
        "raftns-hunter2\u3002, GBK, since it is not UTF-8",
        "raftns-hunter2 # old, UTF-8, does not hold a token"
    })
    void aFileWithMoreThanATokenIsRefusedWithoutShowingIt(String text, String charset, String cause) {
        assertThatThrownBy(() -> AdminTokens.read(file(text, charset)))
                .hasMessageContaining(cause)
                .hasMessageNotContaining("hunter2");
    }

    private Path file(String text, String charset) throws IOException {
        return Files.writeString(directory.resolve("admin-token"), text, Charset.forName(charset));
    }
}

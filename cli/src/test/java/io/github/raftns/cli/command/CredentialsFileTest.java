package io.github.raftns.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.rpc.auth.Credentials;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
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
                "accessKey:\u00a0ops\u00a0\nsecretKey: a#b:c\u3000# pasted\n",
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
            """)
    void aWrongFileIsRefusedWithoutShowingItsText(String lines, String message) {
        assertThatThrownBy(() -> CredentialsFile.read(file(lines.replace(';', '\n'))))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "accessKey: ops\nsecretKey: it's\nadmin: true\nwhiteList:\n  - a\n",
                "accessKey: ops\nsecretKey: 'it''s'\n",
                "{\"accessKey\": \"ops\", \"secretKey\": \"it\\u0027s\"}",
                "accessKey: ops\nsecretKey: former\nsecretKey: >-\n  it's\n...\n",
                "base: &base\n  accessKey: ops\n<<: *base\nsecretKey: it's\n"
            })
    void readsTheYamlThatMqadminReads(String text) throws IOException, CliFailure {
        assertThat(CredentialsFile.read(file(text))).isEqualTo(new Credentials("ops", "it's"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-16LE", "GBK"})
    void readsTheEncodingsThatANodeReadsAndKeepsDigitsAsText(String encoding) throws IOException, CliFailure {
        Path file = Files.writeString(
                file(""), "accessKey: no\nsecretKey: 0123 # \u7ba1\u7406\u5458\n", Charset.forName(encoding));

        assertThat(CredentialsFile.read(file)).isEqualTo(new Credentials("no", "0123"));
    }

    @Test
    void aSecretInAnUnknownEncodingIsNotGuessed() throws IOException {
        Path file = Files.writeString(file(""), "accessKey: ops\nsecretKey: \u7ba1\u7406\n", Charset.forName("GBK"));

        assertThatThrownBy(() -> CredentialsFile.read(file))
                .hasMessageContaining("secretKey has other characters than ASCII");
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("tools.yml"), text);
    }
}

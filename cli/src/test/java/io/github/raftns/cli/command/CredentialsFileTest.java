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
                "\ufeff---\r\nsecretKey : \"a#b:c\" # since May\r\naccessKey: 'ops'",
                "accessKey:\u00a0ops\u00a0\nsecretKey: a#b:c\u3000# pasted\n",
                "accessKey: ops   # the team's\uff0cmine\nsecretKey:\ta#b:c \n"
            })
    void readsTheKeyAsPeopleWriteIt(String text) throws IOException, CliFailure {
        assertThat(CredentialsFile.read(file(text))).isEqualTo(new Credentials("ops", "a#b:c"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            accessKey: ops                                         | has no line
            accessKey: ops;hunter2                                 | tools.yml:2: expected
            accessKey: ops;secretKey:                              | tools.yml:2: secretKey is empty
            accessKey: " ";secretKey: hunter2                      | tools.yml:1: accessKey is empty
            accessKey: null;secretKey: hunter2                     | tools.yml:1: accessKey is null
            accessKey: ops;secretKey: ~                            | tools.yml:2: secretKey is null
            {"accessKey": null, "secretKey": "hunter2"}            | tools.yml:1: accessKey is null
            {;"accessKey":"ops",;"secretKey":null;}                | tools.yml:3: secretKey is null
            {"accessKey": "", "secretKey": "hunter2"}              | tools.yml:1: accessKey is empty
            {"secretKey": "hunter2"}                               | has no field "accessKey"
            {"accessKey": "ops" "secretKey": "hunter2"}            | in JSON, without comments
            // ours;{"accessKey": "ops", "secretKey": "hunter2"}   | in JSON, without comments
            {; // ours;"accessKey": "ops", "secretKey": "hunter2"} | in JSON, without comments
            accessKey: ops;secretKey: "hunter2                     | tools.yml:2: expected
            accessKey=ops;secretKey=hunter2                        | tools.yml:1: expected
            accessKey: ops;secretKey:hunter2                       | tools.yml:2: expected
            secretKey: "hunter2";  accessKey: ops                  | tools.yml:2: expected
            accessKey: ops;secretKey: [hunter2]                    | tools.yml:2: expected
            accessKey\uff1aops;secretKey: hunter2                  | tools.yml:1: the line has a full-width separator
            accessKey: ops;secretKey\uff1ahunter2                  | tools.yml:2: the line has a full-width separator
            accessKey: ops;secretKey: \u201chunter2\u201d          | tools.yml:2: secretKey begins with a curly quote
            accessKey: ops;secretKey: hunter2;\u001a;              | tools.yml:3: the line has a Ctrl-Z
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
                "accessKey: ops\nsecretKey: 'it''s'\t# after a tab\n",
                "{\"accessKey\": \"ops\", \"secretKey\": \"it\\u0027s\"}",
                "accessKey: ops\nsecretKey: former\nsecretKey: >-\n  it's\n...\n",
                "base: &base\n  accessKey: ops\n<<: *base\nsecretKey: it's\n"
            })
    void readsTheYamlThatMqadminReads(String text) throws IOException, CliFailure {
        assertThat(CredentialsFile.read(file(text))).isEqualTo(new Credentials("ops", "it's"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM", "GBK"})
    void readsTheEncodingsThatANodeReadsAndKeepsDigitsAsText(String encoding) throws IOException, CliFailure {
        Path file = Files.writeString(
                file(""), "accessKey: no\nsecretKey: 0123 # \u7ba1\u7406\u5458\n", Charset.forName(encoding));

        assertThat(CredentialsFile.read(file)).isEqualTo(new Credentials("no", "0123"));
    }

    @Test
    void nullInQuotesIsText() throws IOException, CliFailure {
        assertThat(CredentialsFile.read(file("accessKey: \"null\"\nsecretKey: '~'")))
                .isEqualTo(new Credentials("null", "~"));
    }

    @Test
    void plainQuotesKeepACurlyOne() throws IOException, CliFailure {
        assertThat(CredentialsFile.read(file("accessKey: ops\nsecretKey: '\u201ca'")))
                .isEqualTo(new Credentials("ops", "\u201ca"));
    }

    @Test
    void utf16NeedsItsMark() throws IOException {
        Path file = Files.writeString(file(""), "accessKey: ops\nsecretKey: a\n", Charset.forName("UTF-16LE"));

        assertThatThrownBy(() -> CredentialsFile.read(file)).hasMessageContaining("without a byte-order mark");
    }

    @Test
    void aSecretInAnUnknownEncodingIsNotGuessed() throws IOException {
        Path file = Files.writeString(file(""), "accessKey: ops\nsecretKey: \u7ba1\u7406\n", Charset.forName("GBK"));

        assertThatThrownBy(() -> CredentialsFile.read(file))
                .hasMessageContaining("tools.yml:2: secretKey has other characters than ASCII");
    }

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("tools.yml"), text);
    }
}

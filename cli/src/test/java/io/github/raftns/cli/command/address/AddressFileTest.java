package io.github.raftns.cli.command.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressFileTest {
    @TempDir
    private Path directory;

    @Test
    void commentsBlankLinesAndWhatEditorsAddAreSkipped() throws Exception {
        assertThat(AddressFile.read(write("\ufeff# brokers\r\n\r\n a#1\tin:1\u00a0 mq:1 # first\r\nb [::1]:2 [::2]:2"))
                        .wanted())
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
                "b x in:2 mq:2 | expected NAME REGISTERED OUTER",
                "b in mq:2 | the registered address 'in' is not",
                "b in:2 mq | the outer address 'mq' is malformed",
                "\u201cb\u201d in:2 mq:2 | the line has a curly quote",
                "b\uff0cin:2\uff0cmq:2 | the line has a full-width separator",
                "b in:2\u001a mq:2 | the line has a Ctrl-Z",
                "a in:1 mq:2 | a at in:1 is also on line 1"
            })
    void aWrongLineIsNamed(String line, String problem) throws Exception {
        Path file = write("a in:1 mq:1\n" + line);

        assertThat(AddressFile.read(file).problems())
                .map(InputPlace.Problem::message)
                .singleElement()
                .asString()
                .startsWith(file + ":2: " + problem);
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
                BROKER  ID      REGISTERED  OUTER
                a       0       in:1        mq:1
                b\u3001x  1    in:2        none: outer clients get in:2
                c       absent  in:3        mq:9
                """, """
                {"brokers":[{"name":"a","id":0,"registered":"in:1","outer":"mq:1"},
                {"name":"b","id":1,"registered":"in:2","outer":null},
                {"name":"c","id":null,"registered":"in:3","outer":"mq:9"}],"warnings":[]}
                """})
    void bothOutputsOfTheListCanBePipedIn(String listed) throws Exception {
        InputStream terminal = System.in;
        System.setIn(new ByteArrayInputStream(listed.getBytes(StandardCharsets.UTF_8)));
        try {
            AddressFile piped = AddressFile.read(Path.of("-"));

            assertThat(piped.problems()).isEmpty();
            assertThat(piped.wanted())
                    .map(AddressPlan.Wanted::mapping)
                    .containsExactly(
                            OuterAddressMapping.parse("a", "in:1", "mq:1"),
                            OuterAddressMapping.parse("c", "in:3", "mq:9"));
        } finally {
            System.setIn(terminal);
        }
    }

    @Test
    void aJsonEntryWithAMisspeltFieldIsNotTakenForABrokerWithoutAMapping() {
        assertThatThrownBy(
                        () -> AddressFile.read(write("{'brokers':[{'name':'a','registered':'in:1','outter':'mq:1'}]}")))
                .hasMessageContaining("entry 1: the outer address '' is malformed");
    }

    @Test
    void aFullWidthSeparatorInJsonIsNamed() {
        assertThatThrownBy(() -> AddressFile.read(write("{\n\"brokers\"\uff1a[]}")))
                .hasMessageContainingAll("at line 2", "has a full-width separator");
    }

    @Test
    void aFileWithoutMappingsIsRefusedSoThatItPrunesNothing() {
        assertThatThrownBy(() -> AddressFile.read(write("# none\n"))).hasMessageContaining("has no mappings");
    }

    @Test
    void inAnUnknownEncodingACommentIsSkippedButNoNameIsGuessed() throws Exception {
        AddressFile file = AddressFile.read(
                Files.writeString(write(""), "a in:1 mq:1 # \u534e\u4e1c\n\u534e in:2 mq:2\n", Charset.forName("GBK")));

        assertThat(file.wanted()).hasSize(1);
        assertThat(file.problems())
                .map(InputPlace.Problem::message)
                .singleElement()
                .asString()
                .contains(":2: ", "save it as UTF-8");
    }

    @Test
    void readingStopsAtTheHundredthWrongLine() throws Exception {
        assertThat(AddressFile.read(write("a in:1 mq:1\n" + "x\n".repeat(99))).problems())
                .hasSize(99);

        assertThatThrownBy(() -> AddressFile.read(write("a in:1 mq:1\n" + "x\n".repeat(1_000))))
                .hasMessageContaining("was not read beyond these 100 problems")
                .isInstanceOfSatisfying(
                        CliFailure.class,
                        failure -> assertThat(failure.details())
                                .hasSize(100)
                                .last()
                                .asString()
                                .contains(":101: "));
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("addresses.txt"), text);
    }
}

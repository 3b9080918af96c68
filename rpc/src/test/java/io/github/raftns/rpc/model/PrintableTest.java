package io.github.raftns.rpc.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the values of fields in log events. */
class PrintableTest {
    @Test
    void ordinaryNamesStayUnquoted() {
        for (String name : List.of("broker-a/0", "[::1]:10911", "%RETRY%group|1")) {
            assertThat(Printable.field(name)).isEqualTo(name);
        }
        assertThat(Printable.listField(List.of("a:1", "b:1"))).isEqualTo("[a:1, b:1]");
    }

    @Test
    void aNameThatCouldEndItsFieldOrBeginAnotherIsQuoted() {
        for (String name : List.of("", "a b", "a=b", "a\"", "a\\", "a\tb", "a\nb")) {
            assertThat(Printable.field(name)).isEqualTo(Printable.quoted(name));
        }
        assertThat(Printable.listField(List.of("a:1", "b c=d"))).isEqualTo("\"[a:1, b c=d]\"");
    }
}

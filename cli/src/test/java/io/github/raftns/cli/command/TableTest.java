package io.github.raftns.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class TableTest {
    @Test
    void aRowThatIsWiderThanTheScreenIsWrappedAndLosesNothing() {
        Table table = new Table("SEQ", "WHAT");
        table.row(1, "short");
        table.row(2, "one two three four a-word-longer-than-the-screen");
        StringWriter out = new StringWriter();

        table.printTo(new PrintWriter(out), 20);

        assertThat(out.toString().lines())
                .containsExactly(
                        "SEQ  WHAT",
                        "1    short",
                        "2",
                        "     one two three",
                        "     four",
                        "     a-word-longer-than-the-screen");
    }
}

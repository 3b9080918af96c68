package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.cli.command.CliFailure;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonOutputTest {
    private static final String ERROR = "\"error\":{\"kind\":\"failed\",\"message\":\"m\",\"details\":[]}";

    private final StringWriter screen = new StringWriter();
    private final JsonOutput output = new JsonOutput(new PrintWriter(screen), new PrintWriter(screen));
    private final PrintWriter out = output.out();

    /** A tilde stands for the end of a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                | {ERROR}~
            {}~               | {ERROR}~
            {"a":"{"}~        | {"a":"{",ERROR}~
            {"a":{}}~         | {"a":{},ERROR}~
            [{"a":1},{"a":2}]~ | [{"a":1},{"a":2,ERROR}]~
            {"a":1}~{"a":2}~  | {"a":1}~{"a":2,ERROR}~
            []~               | []~{ERROR}~
            {"a":[{"b":1}     | {"a":[{"b":1}~{ERROR}~
            """)
    void theErrorJoinsTheLastObjectOrElseGetsALine(String printed, String expected) {
        out.print(printed.replace('~', '\n'));

        assertThat(fail()).isEqualTo(expected.replace('~', '\n').replace("ERROR", ERROR));
    }

    @Test
    void aStreamedLineIsPassedOnAtOnceAndTheErrorFollowsIt() {
        out.println("{\"a\":1}");

        assertThat(out.checkError()).isFalse();
        assertThat(screen).hasToString("{\"a\":1}\n");
        assertThat(fail()).isEqualTo("{\"a\":1}\n{" + ERROR + "}\n");
    }

    @Test
    void noMessageLandsInsideTheDocument() {
        output.err().println("before");
        out.println("{\"answer\":1}");
        output.err().println("after");

        assertThat(fail()).isEqualTo("before\n{\"answer\":1," + ERROR + "}\nafter\n");
    }

    private String fail() {
        output.add(new CliFailure("m"));
        output.close();
        return screen.toString();
    }
}

package io.github.raftns.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Scripts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the usage errors and help that {@code bin/bench} prints before it builds or starts anything. */
@Timeout(60)
final class BenchScriptIT {
    private static final String CHOICES = "Usage: bench [all ";

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @CsvSource(
            delimiterString = " | ",
            quoteCharacter = '"',
            value = {
                "--rounds 0             | --rounds wants a number from 1 to 99",
                "speed                  | 'speed' is no group of benchmarks; to select by name, run: bench all 'speed'",
                "versus micro           | one benchmark at a time, not also 'micro'",
                "versus --stock 5.0.0   | --stock wants 5.5.0 or 4.9.7",
                "versus --nodes 2       | --nodes wants 1, 3 or 5",
                "micro --check          | --check does not go with micro",
                "failover --nodes 5     | --nodes does not go with failover",
                "outage --nodes 1       | --nodes does not go with outage",
                "micro Lookup Header    | one pattern at a time; to select both, give 'Lookup|Header'",
                "versus --fast          | unknown option --fast"
            })
    void whatIsWrongIsNamedInOneLine(String arguments, String complaint) throws IOException, InterruptedException {
        String[] words = arguments.split(" ");
        Scripts.Result result = new Scripts(scratch).run("bench", words);

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).isEqualTo("bench: " + complaint + "; see 'bench --help'\n");
    }

    @Test
    void helpIsNoError() throws IOException, InterruptedException {
        Scripts.Result result = new Scripts(scratch).run("bench", "versus", "--help");

        assertThat(result.code()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).startsWith(CHOICES).contains("--quick");
    }
}

package io.github.raftns;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps secrets that would work as they are printed out of the manual and the samples. */
final class PrintedSecretsTest {
    private static final Pattern SAMPLE_FILE = Pattern.compile(".*\\.(md|ya?ml|properties|conf|txt|tpl|service)");

    /** A secret may be a variable or a command of the shell, or the word SECRET, which is too short for a policy. */
    private static final Pattern PRINTED_SECRET = Pattern.compile(
            "(^[\\s#]*([\\w.-]+\\.(secret|secondSecret)=|secretKey: )|\"secretKey\":\")(?!\\$[{(]|SECRET\\b)");

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "README.zh-CN.md", "deploy", "dist/src", "docs", "etc", "examples"})
    void noFilePrintsASecret(String place) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(TestJvm.projectDirectory().resolve(place))) {
            files = all.filter(file -> !file.toString().contains("/node_modules/"))
                    .filter(file -> SAMPLE_FILE.matcher(file.toString()).matches())
                    .toList();
        }

        assertThat(files).isNotEmpty();
        for (Path file : files) {
            assertThat(Files.readAllLines(file).stream().filter(PRINTED_SECRET.asPredicate()))
                    .as("the secrets in %s", file)
                    .isEmpty();
        }
    }
}

package io.github.raftns;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps the commands of the Chinese README equal to the English ones. */
final class ReadmeTranslationTest {
    private static final Pattern BLOCK = Pattern.compile("```\\w*\n(.*?)```", Pattern.DOTALL);

    @Test
    void itHasTheCommandsOfTheReadmeAndOfTheQuickStart() throws IOException {
        String withoutSecurity = read("docs/quickstart.md").split("\n## ", 2)[0];

        assertThat(commands(read("README.zh-CN.md")))
                .contains("bin/cluster start", "mvn verify")
                .isEqualTo(commands(read("README.md") + withoutSecurity));
    }

    private static String read(String page) throws IOException {
        return Files.readString(TestJvm.projectDirectory().resolve(page));
    }

    private static List<String> commands(String page) {
        return BLOCK.matcher(page)
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(line -> line.replaceFirst(" +# .*", ""))
                .toList();
    }
}

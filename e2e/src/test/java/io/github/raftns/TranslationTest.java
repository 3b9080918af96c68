package io.github.raftns;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.TestJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the commands of the Chinese pages equal to the English ones. Only their comments may differ. */
final class TranslationTest {
    private static final Pattern FENCED = Pattern.compile("```\\w*\n(?s:.*?)```");
    private static final Pattern FENCED_OR_INDENTED = Pattern.compile(FENCED.pattern() + "|(?<=\n\n)(?: {4}.*\n)+");

    @Test
    void theChineseReadmeHasTheCommandsOfTheReadme() throws IOException {
        assertThat(commands(FENCED_OR_INDENTED, read("README.zh-CN.md")))
                .contains("bin/cluster start", "mvn verify")
                .isEqualTo(commands(FENCED_OR_INDENTED, read("README.md")));
    }

    @Test
    void theChineseReadmeOfTheArchiveHasTheCommandsOfTheEnglishOne() throws IOException {
        assertThat(commands(FENCED, read("dist/src/assembly/README.zh-CN.md")))
                .contains("bin/cluster start")
                .isEqualTo(commands(FENCED, read("dist/src/assembly/README.md")));
    }

    @ParameterizedTest
    @MethodSource("translations")
    void aTranslatedPageIsMarkedAndLinkedBothWaysAndHasTheCommandsOfItsOriginal(Path page) throws IOException {
        String translation = Files.readString(page);
        String name = page.getFileName().toString();
        Matcher link = Pattern.compile("]\\((\\.\\./(?:\\w+/)*" + Pattern.quote(name) + ")\\)")
                .matcher(translation);
        assertThat(link.find()).as("a link to the English " + name).isTrue();
        String original = Files.readString(page.resolveSibling(link.group(1)));

        assertThat(translation).contains("A model's translation");
        assertThat(original).contains("zh-CN/" + name + ")");
        assertThat(commands(FENCED_OR_INDENTED, translation))
                .isNotEmpty()
                .isEqualTo(commands(FENCED_OR_INDENTED, original));
    }

    static List<Path> translations() throws IOException {
        try (Stream<Path> pages = Files.list(TestJvm.projectDirectory().resolve("docs/zh-CN"))) {
            return pages.sorted().toList();
        }
    }

    private static String read(String page) throws IOException {
        return Files.readString(TestJvm.projectDirectory().resolve(page));
    }

    private static List<String> commands(Pattern block, String page) {
        return block.matcher(page)
                .results()
                .flatMap(found -> found.group().lines())
                .filter(line -> !line.startsWith("```"))
                .map(line -> line.replaceFirst(" +# .*", ""))
                .toList();
    }
}

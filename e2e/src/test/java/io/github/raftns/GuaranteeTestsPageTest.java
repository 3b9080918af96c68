package io.github.raftns;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that each test in {@code docs/design/guarantee-tests.md} exists and runs in the tier that the page names.
 * It reads sources, because the tests of other modules are not on this class path.
 */
final class GuaranteeTestsPageTest {
    private static final Pattern NAMED_TEST = Pattern.compile("`(\\w+(?:Test|IT|E2E))(?:#(\\w+)\\*)?`");
    private static final Pattern TEST_ANNOTATION = Pattern.compile("@\\w*Test\\b");
    private static final Pattern TAG = Pattern.compile("@Tag\\(Group\\.(\\w+)\\)");

    @Test
    void everyNamedTestExistsAndRunsInItsTier() throws IOException {
        Path page = TestJvm.projectDirectory().resolve("docs/design/guarantee-tests.md");
        List<String> rows = Files.readString(page)
                .lines()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| guarantee |"))
                .toList();
        List<Path> sources = testSources();

        assertThat(rows).isNotEmpty().allSatisfy(row -> {
            String[] cells = row.split("\\|", -1);
            for (String test : cells[2].split(",", -1)) {
                assertRunsIn(cells[3].strip().replace("`", ""), test.strip(), sources);
            }
        });
    }

    /** Maven runs nothing for a name that matches no class, and passes. */
    @Test
    void everyClassThatThePomOrTheNightlyWorkflowSelectsExists() throws IOException {
        List<String> files = testSources().stream()
                .map(file -> file.getFileName().toString())
                .toList();
        for (String selection : List.of("pom.xml", ".github/workflows/e2e.yml")) {
            String text = Files.readString(TestJvm.projectDirectory().resolve(selection));
            assertThat(Pattern.compile("\\b[A-Z][a-z]\\w*(IT|E2E)\\b")
                            .matcher(text)
                            .results())
                    .map(name -> name.group() + ".java")
                    .isNotEmpty()
                    .isSubsetOf(files);
        }
    }

    private static void assertRunsIn(String tier, String test, List<Path> sources) throws IOException {
        Matcher name = NAMED_TEST.matcher(test);
        assertThat(name.matches()).as("%s is `Class` or `Class#begin*`", test).isTrue();
        String className = name.group(1);
        String declaration = " void " + (name.group(2) == null ? "" : name.group(2));
        List<Path> files = sources.stream()
                .filter(file -> file.endsWith(className + ".java"))
                .toList();
        assertThat(files).as("the source of %s", test).hasSize(1);

        String source = Files.readString(files.get(0));
        String pom = Files.readString(TestJvm.projectDirectory().resolve("pom.xml"));
        String classHeader = source.substring(0, source.indexOf("class " + className));
        // A method's annotations and declaration stand together, after an empty line.
        List<List<String>> tiersOfMethods = Arrays.stream(source.split("\n\n", -1))
                .filter(block -> TEST_ANNOTATION.matcher(block).find() && block.contains(declaration))
                .map(block -> tiers(className, classHeader + block, pom))
                .toList();
        assertThat(tiersOfMethods)
                .as("the tiers of each method of %s", test)
                .isNotEmpty()
                .allMatch(found -> found.contains(tier), tier);
    }

    /** Follows the parent POM, which lists the integration tests of {@code mvn verify}. */
    private static List<String> tiers(String className, String annotations, String pom) {
        List<String> groups = TAG.matcher(annotations)
                .results()
                .map(tag -> tag.group(1).toLowerCase(Locale.ROOT))
                .toList();
        if (className.endsWith("E2E") || groups.contains(Group.SLOW)) {
            return groups;
        }
        boolean listed = Pattern.compile("<it.classes>.*\\b" + className + "\\b")
                .matcher(pom)
                .find();
        return listed || className.endsWith("Test") ? List.of("verify", "ci") : List.of("ci");
    }

    private static List<Path> testSources() throws IOException {
        List<Path> roots;
        try (Stream<Path> modules = Files.list(TestJvm.projectDirectory())) {
            roots = modules.map(module -> module.resolve("src/test/java"))
                    .filter(Files::isDirectory)
                    .toList();
        }
        List<Path> sources = new ArrayList<>();
        for (Path root : roots) {
            try (Stream<Path> files = Files.walk(root)) {
                sources.addAll(files.toList());
            }
        }
        return sources;
    }
}

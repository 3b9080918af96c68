package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Scripts;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that GitHub's workflows fit the test groups and {@code tools/release}. */
@Tag(Group.COMPAT)
final class WorkflowsE2E {
    private static final Path PROJECT = TestJvm.projectDirectory();
    private static final Path WORKFLOWS = PROJECT.resolve(".github/workflows");
    private static final Pattern SETTING = Pattern.compile("\\b(RELEASE|GH)_[A-Z_]+");

    @TempDir
    private Path scratch;

    @Test
    void everyTestGroupRunsAtNight() {
        List<String> groups = Stream.of(Group.class.getFields())
                .map(field -> field.getName().toLowerCase(Locale.ROOT))
                .filter(group -> !group.equals(Group.COMPAT))
                .sorted()
                .toList();

        assertThat(WORKFLOWS.resolve("e2e.yml"))
                .content()
                .contains(
                        "group: " + groups,
                        "group: compat, form: short, half: 1, options: --half=1 }",
                        "group: compat, form: short, half: 2, options: --half=2 }");
    }

    @Test
    void theReleaseWorkflowPassesEverySettingThatTheScriptDescribes() throws IOException, InterruptedException {
        assertThat(settingsIn(Files.readString(WORKFLOWS.resolve("release.yml"))))
                .isNotEmpty()
                .hasSameElementsAs(settingsIn(release("--help").out()));
    }

    @Test
    void missingSettingsAreNamedInOneLineBeforeAnyStepBegins() throws IOException, InterruptedException {
        Scripts.Result refused = release("build", "sign");

        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err()).hasLineCount(1);
        assertThat(settingsIn(refused.err())).containsExactly("RELEASE_DEVELOPER", "RELEASE_GPG_KEY", "RELEASE_URL");
    }

    private Scripts.Result release(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder script = new ProcessBuilder(PROJECT + "/tools/release");
        script.command().addAll(List.of(arguments));
        script.environment().keySet().removeIf(SETTING.asPredicate());
        return new Scripts(scratch).run(script);
    }

    private static List<String> settingsIn(String text) {
        return SETTING.matcher(text).results().map(MatchResult::group).toList();
    }
}

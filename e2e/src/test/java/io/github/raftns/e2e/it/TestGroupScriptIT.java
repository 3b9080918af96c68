package io.github.raftns.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Scripts;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a copy of {@code tools/test-group} with a Maven that prints its arguments and copies prepared reports. */
class TestGroupScriptIT {
    private static final String PAGE = "docs/design/guarantee-tests.md";
    private static final String REPEATED = "These cases passed only when repeated:";

    @TempDir
    private Path scratch;

    private Path home;

    @BeforeEach
    void copyTheScripts() throws IOException, InterruptedException {
        home = Files.createDirectory(scratch.toRealPath().resolve("raft ns"));
        Path project = TestJvm.projectDirectory();
        Command.run("cp", "-R", project + "/bin", project + "/tools", home.toString());
        write("pom.xml", "<version>1.2</version>");
        Files.setPosixFilePermissions(write("maven/bin/mvn", """
                #!/bin/sh
                [ "$1" != -q ] || exit 0
                echo "mvn $*"
                for word; do
                  case $word in -Dit.reports=*) cp prepared/* "${word#*=}" ;; esac
                done
                """), PosixFilePermissions.fromString("rwx------"));
        write(PAGE, """
                `Class#begin*` means the methods whose names begin so.

                | guarantee | tests | tier |
                |---|---|---|
                | A write, once `done`, stays. | `AIT#stays*`, `BTest` | `ci` |
                | | `CE2E#one*`, `DE2E` | `faults` |
                | It is fast. | `BTest`, `ETest#fast*` | `verify` |
                | It scales. | `FE2E` | `scale` |
                """);
        prepareReport("p.OtherE2E", "works", "");
    }

    @Test
    void theGateRunsEachTierOfThePageWithItsTestsAndMeasuresTimesAlone() throws IOException, InterruptedException {
        Scripts.Result result = run("gate");

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(callsIn(result))
                .satisfiesExactly(
                        ci -> assertThat(ci).contains("-Dgroups=!slow ", "-Dit.test=AIT#stays*,BTest,ETest#fast* "),
                        faults -> assertThat(faults).contains("-Dgroups=faults ", "=CE2E#one*,DE2E -Pparallel "),
                        scale -> assertThat(scale)
                                .contains("-Dgroups=scale ", "-Dit.test=FE2E ")
                                .doesNotContain("-Pparallel"));
    }

    @Test
    void theGateRunsEveryTestThatTheRealPageNames() throws IOException, InterruptedException {
        String page = Files.readString(TestJvm.projectDirectory().resolve(PAGE));
        write(PAGE, page);

        assertThat(run("gate").out().split("[=, ]"))
                .containsAll(page.lines()
                        .filter(line -> line.endsWith("` |"))
                        .flatMap(row -> List.of(row.split("\\|", -1)[2].split(",", -1)).stream())
                        .map(test -> test.strip().replace("`", ""))
                        .toList());
    }

    @Test
    void aResumedGateLeavesOutTheClassesAndTheTiersThatHavePassed() throws IOException, InterruptedException {
        for (String passed : List.of("p.AIT", "p.BTest", "p.ETest", "p.CE2E", "p.FE2E")) {
            prepareReport(passed, "works", "");
        }
        prepareReport("p.DE2E", "works", "failure");
        assertThat(run("gate").code()).isOne();

        assertThat(callsIn(run("gate", "--resume"))).singleElement().asString().contains("-Dit.test=DE2E ");
    }

    @Test
    void aGateWithoutTestsFails() throws IOException, InterruptedException {
        write(PAGE, "");

        Scripts.Result result = run("gate");

        assertThat(result.code()).isOne();
        assertThat(result.err()).contains("names no test");
    }

    @Test
    void aResumedRunListsTheCasesThatPassedOnlyWhenRepeated() throws IOException, InterruptedException {
        prepareReport("p.ChanceE2E", "works(String)[2]", "failure");
        prepareReport("p.SetUpE2E", "", "error");
        prepareReport("p.BrokenE2E", "works", "error");
        prepareReport("p.SkippedE2E", "works", "failure");
        assertThat(run("compat").out()).doesNotContain(REPEATED);
        prepareReport("p.ChanceE2E", "works(String)[2]", "");
        prepareReport("p.SetUpE2E", "works", "");
        prepareReport("p.SkippedE2E", "works", "skipped");

        for (int again = 0; again < 2; again++) {
            Scripts.Result resumed = run("compat", "--resume");

            assertThat(resumed.code()).isOne();
            assertThat(resumed.out().lines().dropWhile(line -> !line.equals(REPEATED)))
                    .contains(REPEATED, "p.SetUpE2E", "p.ChanceE2E#works(String)[2]")
                    .noneMatch(line -> line.matches(".*(Broken|Other|Skipped|#steady).*"));
        }
        assertThat(run("compat").out()).doesNotContain(REPEATED);
    }

    @Test
    void eachClassOfAGroupIsLeftOutOfOneHalf() throws IOException, InterruptedException {
        for (String name : List.of("A", "B", "C")) {
            write("e2e/src/test/java/p/" + name + "E2E.java", "@Tag(Group.COMPAT)");
        }
        write("e2e/src/test/java/p/AnotherE2E.java", "@Tag(Group.FAULTS)");
        Path excluded = home.resolve("target/test-groups/compat/skipped");

        assertThat(run("compat", "--half=1").out()).contains("-Dfailsafe.excludesFile=" + excluded);
        assertThat(Files.readAllLines(excluded)).containsExactly("p/BE2E.java");
        run("compat", "--half=2");
        assertThat(Files.readAllLines(excluded)).containsExactly("p/AE2E.java", "p/CE2E.java");
    }

    @ParameterizedTest
    @ValueSource(strings = {"compat --half=3", "gate --half=1", "compat --half=1 -Dit.test=AE2E"})
    void aHalfThatCannotBeChosenIsRefused(String arguments) throws IOException, InterruptedException {
        Scripts.Result result = run(arguments.split(" "));

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).hasLineCount(1).contains("--half");
    }

    /** Prepares a report with that case and one that always passes. An empty element means that the case has passed. */
    private void prepareReport(String className, String name, String element) throws IOException {
        write("prepared/TEST-" + className + ".xml", """
                <testsuite name="%1$s" time="1.5" tests="2" errors="%4$d" skipped="0" failures="%5$d">
                  <testcase name="%2$s" classname="%1$s" time="1.0">
                    %3$s
                  </testcase>
                  <testcase name="steady" classname="%1$s" time="0.5"/>
                </testsuite>
                """.formatted(
                        className,
                        name,
                        element.isEmpty() ? "" : "<" + element + " message=\"why\"/>",
                        element.equals("error") ? 1 : 0,
                        element.equals("failure") ? 1 : 0));
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        return Files.writeString(home.resolve(file), text);
    }

    private static List<String> callsIn(Scripts.Result result) {
        return result.out().lines().filter(line -> line.startsWith("mvn ")).toList();
    }

    private Scripts.Result run(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = Processes.builder(List.of(home + "/tools/test-group"));
        builder.command().addAll(List.of(arguments));
        builder.environment().put("MAVEN_HOME", home + "/maven");
        return new Scripts(scratch).run(builder);
    }
}

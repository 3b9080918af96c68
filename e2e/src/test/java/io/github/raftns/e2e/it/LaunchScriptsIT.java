package io.github.raftns.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Scripts;
import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which Java and which jars a copy of the scripts chooses, with a {@code java} that prints its arguments. */
class LaunchScriptsIT {
    @TempDir
    private Path scratch;

    private Path home;
    private Path javaHome;

    @BeforeEach
    void copyTheScripts() throws IOException, InterruptedException {
        home = Files.createDirectory(scratch.toRealPath().resolve("raft ns"));
        String project = System.getProperty("raftns.basedir");
        Command.run("cp", "-R", project + "/bin", project + "/tools", home.toString());
        javaHome = scratch.resolve("java");
        installJava("25.0.3");
    }

    @ParameterizedTest
    @CsvSource({"mqnamesrv, 1.8.0_452", "ns, 17.0.15", "record-classes, 24"})
    void aJavaThatIsTooOldGetsOneLine(String script, String version) throws IOException, InterruptedException {
        installJava(version);

        Scripts.Result result = run(script);

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err().lines())
                .containsExactly(script + ": " + javaHome + "/bin/java is Java " + version
                        + ", but raftns needs Java 25 or newer; install one and set JAVA_HOME to it");
    }

    @ParameterizedTest
    @CsvSource({"25", "25.0.1", "26-ea"})
    void aJavaFrom25OnIsStartedWithTheFlagsForTheLibraries(String version) throws IOException, InterruptedException {
        installJava(version);
        create("lib/raftns-namesrv-1.2.jar");

        assertThat(run("ns").out().lines())
                .contains("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
    }

    @Test
    void aReleaseRunsFromLibAndPassesEveryArgumentOn() throws IOException, InterruptedException {
        create("lib/raftns-namesrv-1.2.jar");

        assertThat(run("mqnamesrv", "-Draft.dataDir=/a b", "-p").out().lines())
                .endsWith(
                        home + "/lib/raftns-namesrv-1.2.jar:" + home + "/lib/*",
                        "io.github.raftns.namesrv.node.NodeMain",
                        "-Draft.dataDir=/a b",
                        "-p");
        assertThat(run("cluster", "--version").out().lines()).contains("-Dcluster.version=1.2");
    }

    @Test
    void twoReleasesInOneDirectoryAreRefused() throws IOException, InterruptedException {
        create("lib/raftns-namesrv-1.1.jar", "lib/raftns-namesrv-1.2.jar");

        Scripts.Result result = run("ns");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err().lines()).singleElement().asString().contains("into an empty directory");
    }

    @Test
    void aCheckoutIgnoresShadedJarsAndThoseOfAFormerVersion() throws IOException, InterruptedException {
        Files.writeString(home.resolve("pom.xml"), "<project><version>1.2</version><version>9</version></project>");
        create(
                "cli/target/raftns-cli-1.1.jar",
                "cli/target/raftns-cli-1.2-shaded.jar",
                "cli/target/raftns-cli-1.2.jar");

        assertThat(run("ns").out().lines())
                .contains(home + "/cli/target/raftns-cli-1.2.jar:" + home + "/cli/target/lib/*");
    }

    @Test
    void aCheckoutBuildsWithTheWrapperIfMavenIsNotInstalled() throws IOException, InterruptedException {
        create("pom.xml");
        Path wrapper = Files.writeString(home.resolve("mvnw"), "#!/bin/sh\necho the wrapper; exit 1\n");
        Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwx------"));
        String programs = Files.createDirectory(scratch.resolve("programs")).toString();
        Command.run("bash", "-c", "ln -s $(type -P bash dirname readlink) \"$0\"", programs);

        assertThat(run(Map.of("PATH", programs, "MAVEN_HOME", ""), "sim").out()).isEqualTo("the wrapper\n");
    }

    @Test
    void aCheckoutBuildsWithoutTheCollectorOfAServer() throws IOException, InterruptedException {
        Files.writeString(home.resolve("pom.xml"), "<version>1.2</version>");
        create("maven/bin/mvn");
        Path maven = Files.writeString(home.resolve("maven/bin/mvn"), "#!/bin/sh\necho \"[$_JAVA_OPTIONS]\"; exit 1\n");
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));

        Scripts.Result result = run(Map.of("MAVEN_HOME", home + "/maven", "_JAVA_OPTIONS", "-XX:+UseZGC -Da=b"), "ns");

        assertThat(result.err().lines()).contains("[-Da=b]");
    }

    @Test
    void aCheckoutThatDoesNotBuildCanStillStopItsClusterButStartsNone() throws IOException, InterruptedException {
        Files.writeString(home.resolve("pom.xml"), "<version>1.2</version>");
        create("maven/bin/mvn", "cli/target/raftns-cli-1.2.jar", "namesrv-raft/target/raftns-namesrv-1.2.jar");
        Path maven = Files.writeString(home.resolve("maven/bin/mvn"), "#!/bin/sh\nexit 1\n");
        Files.setPosixFilePermissions(maven, PosixFilePermissions.fromString("rwx------"));
        Map<String, String> variables = Map.of("MAVEN_HOME", home + "/maven", "RAFTNS_BUILD", "");

        assertThat(run(variables, "cluster", "stop").out()).endsWith("ClusterMain\nstop\n");
        assertThat(run(variables, "cluster", "start").code()).isOne();
    }

    @Test
    void aCheckoutNeedsNoMavenAfterABuildThatKeptTheJar() throws IOException, InterruptedException {
        Files.writeString(home.resolve("pom.xml"), "<version>1.2</version>");
        create("cli/target/raftns-cli-1.2.jar", "cli/target/lib/raftns-rpc-1.2.jar");
        Files.setLastModifiedTime(home.resolve("cli/target/raftns-cli-1.2.jar"), FileTime.fromMillis(0));

        Scripts.Result result = run(Map.of("RAFTNS_BUILD", ""), "ns");

        assertThat(result.err()).isEmpty();
        assertThat(result.code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mqnamesrv",
                "ns",
                "cluster",
                "record-classes",
                "healthcheck",
                "bench",
                "test-group",
                "sim",
                "fuzz",
                "release",
                "install-test-tools",
                "compare-failover"
            })
    void everyScriptRunsUnderShInItsOwnDirectory(String script) throws IOException, InterruptedException {
        create("lib/raftns-namesrv-1.2.jar");

        assertThat(Command.run(
                        "env", "-C", folderOf(script).toString(), "JAVA_HOME=" + javaHome, "sh", script, "--help"))
                .isNotEmpty()
                .isEqualTo(run(script, "--help").out());
    }

    private Path folderOf(String script) {
        return home.resolve(Files.exists(home.resolve("bin/" + script)) ? "bin" : "tools");
    }

    private void installJava(String version) throws IOException {
        Path java = Files.createDirectories(javaHome.resolve("bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/sh
                case $1 in
                  -version) echo 'openjdk version "VERSION"' >&2 ;;
                  -Xlog:gc+init) echo 'Memory: 8G' ;;
                  *) printf '%s\\n' "$@" ;;
                esac
                """.replace("VERSION", version));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    }

    private void create(String... files) throws IOException {
        for (String file : files) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.createFile(home.resolve(file));
        }
    }

    private Scripts.Result run(String script, String... arguments) throws IOException, InterruptedException {
        return run(Map.of("RAFTNS_BUILD", "never"), script, arguments);
    }

    private Scripts.Result run(Map<String, String> variables, String script, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(folderOf(script) + "/" + script));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = Processes.builder(command);
        builder.environment().put("JAVA_HOME", javaHome.toString());
        builder.environment().putAll(variables);
        return new Scripts(scratch).run(builder);
    }
}

package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.Drivers;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.testkit.Group;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@link BesideStockMain} with the jars of a stock release first on the class path, on either artifact. */
@Tag(Group.COMPAT)
@Timeout(400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ShadedClientE2E {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Lab lab = Lab.open("shaded-client");
    private RaftnsCluster cluster;

    @BeforeAll
    void start() throws InterruptedException {
        cluster = RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup());
        cluster.awaitReady(TIMEOUT);
    }

    @AfterAll
    void close() throws IOException {
        lab.close();
    }

    @ParameterizedTest
    @EnumSource
    void theShadedClientWorksOnEpollBesideTheStockClient(RocketmqVersion version) throws Exception {
        String name = "shaded-" + version;

        ChildExit exit = run(version, name, shadedClassPath());

        assertWorked(exit, name);
        assertThat(exit.output()).contains("EPOLL true");
    }

    @Test
    void withoutItsNativeLibraryTheShadedClientUsesNioQuietly() throws Exception {
        String noNative = "-Dio.github.raftns.shaded.io.netty.transport.noNative=true";

        ChildExit exit = run(RocketmqVersion.V4_9_7, "nio", shadedClassPath(), noNative);

        assertWorked(exit, "nio");
        assertThat(exit.output()).contains("EPOLL false").doesNotContainPattern("(WARN|ERROR).*io\\.github\\.raftns");
    }

    @ParameterizedTest
    @EnumSource
    void thePlainClientFailsInTheNettyThatStockBrings(RocketmqVersion version) throws Exception {
        // Stock decides where SLF4J's lines go, so the JVM is asked for the cause.
        Path thrown = lab.directory("thrown").resolve(version + ".log");

        ChildExit exit = run(version, "plain-" + version, TestJvm.classPath(), "-Xlog:exceptions:file=" + thrown);

        assertThat(exit.code()).as(exit.output()).isNotZero();
        assertThat(exit.output()).doesNotContain("KV written");
        // The dots of the package also match the slashes of a class file's name.
        assertThat(Files.readString(thrown, StandardCharsets.ISO_8859_1))
                .containsPattern("<a 'java/lang/\\w+Error'.*io.netty.*\n.*thrown in .* in 'io/github/raftns/");
    }

    private static void assertWorked(ChildExit exit, String name) {
        assertThat(exit.code()).as(exit.output()).isZero();
        assertThat(exit.output())
                .containsSubsequence(
                        "NOROUTE",
                        "KV written",
                        "WATCH " + name,
                        "LOOKUP " + name,
                        "brokerName=" + name,
                        "FAREWELL HEARD");
    }

    private ChildExit run(RocketmqVersion version, String name, String clientClassPath, String... moreFlags)
            throws InterruptedException {
        Path home = lab.directory(name);
        List<String> flags = new ArrayList<>(StockHome.flags(version, home, "128m"));
        flags.add("-XX:+BytecodeVerificationRemote"); // the relocation rewrites classes
        flags.addAll(List.of(moreFlags));
        JavaProgram program = new JavaProgram(
                Drivers.classPath(version) + File.pathSeparator + clientClassPath,
                flags,
                BesideStockMain.class.getName(),
                List.of(cluster.nameServers(), name, "127.0.0.1:" + lab.freePort(), Drivers.mainClass("LabRoute")));
        ChildProcess child = lab.start(name, home, program, StockHome.environment(home));
        int code = child.awaitExit(TIMEOUT);
        return new ChildExit(code, String.join("\n", child.output().lines()));
    }

    /** Returns the shaded jar and the program. SLF4J is the one that stock brings. */
    private static String shadedClassPath() throws URISyntaxException {
        String jar = System.getProperty("raftns.shadedJar");
        assertThat(jar).as("raftns.shadedJar, which mvn verify sets").isNotNull();
        assertThat(Path.of(jar)).isRegularFile();
        return jar
                + File.pathSeparator
                + Path.of(BesideStockMain.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI());
    }
}

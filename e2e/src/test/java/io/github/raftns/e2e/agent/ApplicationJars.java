package io.github.raftns.e2e.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds the application in {@code lab/src/application} as an executable jar, with Maven. */
final class ApplicationJars {
    private ApplicationJars() {}

    /** Builds it with rocketmq-spring, as a fat jar of Spring Boot's own plugin. */
    static Path spring(Lab lab, String boot, String rocketmqSpring, boolean dependsOnAgent)
            throws IOException, InterruptedException {
        List<String> properties = new ArrayList<>(List.of("-Dboot=" + boot, "-DrocketmqSpring=" + rocketmqSpring));
        if (dependsOnAgent) {
            properties.add("-DagentJar=" + ApplicationBuild.agentJar());
        }
        return build(lab, "spring-pom.xml", lab.directory("spring-" + boot + "-" + dependsOnAgent), properties);
    }

    /** Builds it with a relocated Netty, and with the client in this package. */
    static Path relocated(Lab lab, String rootPackage) throws IOException, InterruptedException {
        return build(lab, "relocated-pom.xml", lab.directory(rootPackage), List.of("-DrootPackage=" + rootPackage));
    }

    private static Path build(Lab lab, String pomName, Path directory, List<String> properties)
            throws IOException, InterruptedException {
        Path sources = TestJvm.projectDirectory().resolve("lab/src/application");
        Path pom = Files.copy(sources.resolve(pomName), directory.resolve("pom.xml"));
        List<String> words = new ArrayList<>(List.of(TestJvm.maven(), "-f", pom.toString(), "package"));
        TestJvm.mavenRepository().ifPresent(repository -> words.add("-Dmaven.repo.local=" + repository));
        words.add("-Dsources=" + sources.resolve("java"));
        words.addAll(properties);
        ChildProcess maven = lab.startCommand("mvn", words);
        assertThat(maven.awaitExit(Duration.ofMinutes(5))).as("%s", maven).isZero();
        return directory.resolve("target/application-1.jar");
    }
}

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

/** Builds the application in {@code lab/src/application} with rocketmq-spring, as a fat jar of Spring Boot's own plugin. */
final class SpringBootJar {
    private SpringBootJar() {}

    static Path build(Lab lab, String boot, String rocketmqSpring, boolean dependsOnAgent)
            throws IOException, InterruptedException {
        Path sources = TestJvm.projectDirectory().resolve("lab/src/application");
        Path directory = lab.directory("spring-" + boot + "-" + dependsOnAgent);
        Path pom = Files.copy(sources.resolve("spring-pom.xml"), directory.resolve("pom.xml"));
        List<String> words = new ArrayList<>(List.of(TestJvm.maven(), "-f", pom.toString(), "package"));
        TestJvm.mavenRepository().ifPresent(repository -> words.add("-Dmaven.repo.local=" + repository));
        words.addAll(List.of(
                "-Dsources=" + sources.resolve("java"), "-Dboot=" + boot, "-DrocketmqSpring=" + rocketmqSpring));
        if (dependsOnAgent) {
            words.add("-DagentJar=" + ApplicationBuild.agentJar());
        }
        ChildProcess maven = lab.startCommand("mvn", words);
        assertThat(maven.awaitExit(Duration.ofMinutes(5))).as("%s", maven).isZero();
        return directory.resolve("target/application-1.jar");
    }
}

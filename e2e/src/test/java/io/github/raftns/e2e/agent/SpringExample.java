package io.github.raftns.e2e.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds a copy of {@code examples/spring-boot} with the agent of this build. */
public final class SpringExample {
    private SpringExample() {}

    /** Returns the jar, below the directory of the copy. */
    public static Path build(Lab lab, Path copy) throws InterruptedException {
        Path example = TestJvm.projectDirectory().resolve("examples/spring-boot");
        Command.run("cp", "-r", example + "/pom.xml", example + "/src", copy.toString());
        Path agent = ApplicationBuild.agentJar();
        String version = agent.getFileName().toString().replaceAll("^raftns-agent-|\\.jar$", "");
        assertThat(copy.resolve("pom.xml")).content().contains("<version>" + version + "</version>");

        maven(
                lab,
                copy,
                "install:install-file",
                "-Dfile=" + agent,
                "-DgroupId=io.github.raftns",
                "-DartifactId=raftns-agent",
                "-Dversion=" + version,
                "-Dpackaging=jar",
                "-DgeneratePom=true");
        maven(lab, copy, "package");
        return copy.resolve("target/orders.jar");
    }

    /** Uses a repository of its own, so that the agent is neither taken from the developer's nor left there. */
    private static void maven(Lab lab, Path project, String... arguments) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of(TestJvm.maven(), "-f", project.toString()));
        words.add("-Dmaven.repo.local=" + TestJvm.buildDirectory().resolve("example-repository"));
        words.addAll(List.of(arguments));
        ChildProcess maven = lab.startCommand("mvn", words);
        assertThat(maven.awaitExit(Duration.ofMinutes(10))).as("%s", maven).isZero();
    }
}

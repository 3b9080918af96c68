package io.github.raftns.e2e.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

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

    /** Returns a directory with the libraries of a Spring Boot jar. */
    static Path unpackLibraries(Path jar) throws IOException {
        Path directory = Files.createDirectories(jar.resolveSibling("libraries"));
        try (FileSystem archive = FileSystems.newFileSystem(jar);
                Stream<Path> libraries = Files.list(archive.getPath("BOOT-INF/lib"))) {
            for (Path library : libraries.toList()) {
                Files.copy(library, directory.resolve(library.getFileName().toString()));
            }
        }
        return directory;
    }

    /** Returns the application's class path with a client in which that private field has another name. */
    static String withoutHeartbeatLock(Lab lab, ApplicationSpec spec) throws IOException, InterruptedException {
        String classPath = ApplicationBuild.classPath(spec);
        String client = Stream.of(classPath.split(File.pathSeparator))
                .filter(jar -> jar.contains("rocketmq-client-"))
                .findAny()
                .orElseThrow();
        Path changed = Files.copy(Path.of(client), lab.directory("changed").resolve("client.jar"));
        try (FileSystem archive = FileSystems.newFileSystem(changed)) {
            Path file = archive.getPath("org/apache/rocketmq/client/impl/factory/MQClientInstance.class");
            String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
            Files.writeString(file, bytes.replace("lockHeartbeat", "heartbeatLock"), StandardCharsets.ISO_8859_1);
        }
        return classPath.replace(client, changed.toString());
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

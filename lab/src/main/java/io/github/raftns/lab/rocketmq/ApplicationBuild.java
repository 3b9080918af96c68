package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.BuildCache;
import io.github.raftns.lab.process.MavenClassPath;
import io.github.raftns.lab.process.TestJvm;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Compiles the application in {@code lab/src/application} against a release of RocketMQ's client, which Maven fetches. */
public final class ApplicationBuild {
    static final String PACKAGE = "io.github.raftns.application";
    static final String PROXY_PROGRAM = "ProxyMain";
    static final String GRPC_PROGRAM = "GrpcMain";
    static final String GRPC_PLAN_PROGRAM = "GrpcPlanMain";

    private static final Path SOURCES = TestJvm.projectDirectory().resolve("lab/src/application/java");
    private static final Pattern PROJECT_VERSION = Pattern.compile("<version>([^<]+)");

    /** In these releases the hook that signs requests is not part of the client's jar. */
    private static final Pattern SEPARATE_ACL = Pattern.compile("4\\.[4-9]\\..*|5\\.[0-2]\\..*|5\\.3\\.[0-2]");

    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>io.github.raftns.lab</groupId>
              <artifactId>application</artifactId>
              <version>%s</version>
              <packaging>pom</packaging>
              <dependencies>%s</dependencies>
            </project>
            """;
    private static final String DEPENDENCY =
            "<dependency><groupId>org.apache.rocketmq</groupId><artifactId>%s</artifactId><version>%s</version></dependency>";

    private ApplicationBuild() {}

    /** Returns the agent's jar as this working tree has built it. */
    public static Path agentJar() {
        Path project = TestJvm.projectDirectory();
        try {
            String version = PROJECT_VERSION
                    .matcher(Files.readString(project.resolve("pom.xml")))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            Path jar = project.resolve("agent/target/raftns-agent-" + version + ".jar");
            if (Files.notExists(jar)) {
                throw new IllegalStateException(
                        jar + " is missing; build it with: mvn -DskipTests -pl agent -am package");
            }
            return jar;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Compiles what the specification needs, once for each state of the sources, and returns the application's class path. */
    public static String classPath(ApplicationSpec spec) throws InterruptedException {
        String libraries = switch (spec.program()) {
            case PROXY_PROGRAM -> classPathOf("rocketmq-proxy", spec.client());
            case GRPC_PROGRAM, GRPC_PLAN_PROGRAM -> classPathOf("rocketmq-client-java", spec.client());
            default -> clientClassPath(spec.client());
        };
        Path classes = BuildCache.alone(cache -> {
            String name = spec.client() + "-" + String.join("-", spec.rootClasses()) + "-" + latestChangeMillis();
            Path all = Files.createDirectories(cache.resolve("applications"));
            if (Files.notExists(all.resolve(name))) {
                Path unfinished = Files.createDirectories(all.resolve(name + ".unfinished"));
                spec.rootClasses()
                        .forEach(root ->
                                compile(PACKAGE.replace('.', '/') + "/" + root + ".java", libraries, unfinished));
                Files.move(unfinished, all.resolve(name));
            }
            return all.resolve(name);
        });
        return classes + File.pathSeparator + libraries + (spec.callsAgent() ? File.pathSeparator + agentJar() : "");
    }

    private static long latestChangeMillis() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.mapToLong(file -> file.toFile().lastModified()).max().orElseThrow();
        }
    }

    private static String classPathOf(String artifact, String release) throws InterruptedException {
        return MavenClassPath.of(artifact + "-" + release, pom(artifact, release));
    }

    /** Returns the jars of each of these releases of one of RocketMQ's artifacts. */
    public static Map<String, String> classPaths(String artifact, List<String> releases) throws InterruptedException {
        return MavenClassPath.ofAll(
                artifact,
                releases.stream().collect(Collectors.toMap(release -> release, release -> pom(artifact, release))));
    }

    private static String pom(String artifact, String release) {
        return POM.formatted(release, DEPENDENCY.formatted(artifact, release));
    }

    /** Returns the jars of a release of the client, which Maven fetches when they are first asked for. */
    public static String clientClassPath(String release) throws InterruptedException {
        String acl = SEPARATE_ACL.matcher(release).matches() ? DEPENDENCY.formatted("rocketmq-acl", release) : "";
        return MavenClassPath.of(
                "client-" + release, POM.formatted(release, DEPENDENCY.formatted("rocketmq-client", release) + acl));
    }

    private static void compile(String file, String libraries, Path classes) {

        List<String> words = new ArrayList<>(List.of("--release", "8", "-proc:none", "-d", classes.toString()));
        words.addAll(List.of("-cp", classes + File.pathSeparator + libraries, "-sourcepath", SOURCES.toString()));
        words.add(SOURCES.resolve(file).toString());
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        if (ToolProvider.getSystemJavaCompiler().run(null, output, output, words.toArray(String[]::new)) != 0) {
            throw new IllegalStateException(
                    "the application does not compile:\n" + output.toString(StandardCharsets.UTF_8));
        }
    }
}

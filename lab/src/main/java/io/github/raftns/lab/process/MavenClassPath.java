package io.github.raftns.lab.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Resolves the jars that a POM needs with Maven, once, and caches the class path in the build directory. */
public final class MavenClassPath {
    private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";
    private static final Duration RESOLVE_TIMEOUT = Duration.ofMinutes(5);
    private static final String RESULT = "class-path.txt";

    private MavenClassPath() {}

    /**
     * @param name under which it is kept
     * @param pom the text of the POM; another text under the same name is resolved anew
     * @throws IllegalStateException with Maven's output when it fails
     */
    public static String of(String name, String pom) throws InterruptedException {
        return ofAll(name, Map.of(name, pom)).get(name);
    }

    /** Resolves several POMs, which need different coordinates, in one run of Maven. Both maps are by name. */
    public static Map<String, String> ofAll(String name, Map<String, String> poms) throws InterruptedException {
        return BuildCache.alone(cache -> {
            Path directory = cache.resolve("class-paths").resolve(name);
            Map<String, String> classPaths = kept(directory, poms);
            if (classPaths.size() < poms.size()) {
                resolve(name, directory, poms);
                classPaths = kept(directory, poms);
            }
            if (classPaths.size() < poms.size()) {
                throw new IllegalStateException("Maven has named jars that are not there; see " + directory);
            }
            return classPaths;
        });
    }

    private static Map<String, String> kept(Path directory, Map<String, String> poms) throws IOException {
        Map<String, String> classPaths = new TreeMap<>();
        for (String name : poms.keySet()) {
            Path file = directory.resolve(name).resolve(RESULT);
            if (Files.exists(file)
                    && Files.readString(file.resolveSibling("pom.xml")).equals(poms.get(name))) {
                classPaths.put(name, Files.readString(file).trim());
            }
        }
        classPaths.values().removeIf(classPath -> !isComplete(classPath));
        return classPaths;
    }

    /** A repository may have been cleared since. */
    private static boolean isComplete(String classPath) {
        return !classPath.isEmpty()
                && List.of(classPath.split(File.pathSeparator)).stream().allMatch(jar -> Files.exists(Path.of(jar)));
    }

    /** Without the network first: that is quicker and the usual case. */
    private static void resolve(String name, Path directory, Map<String, String> poms)
            throws IOException, InterruptedException {
        StringBuilder modules = new StringBuilder();
        for (String module : poms.keySet()) {
            Files.deleteIfExists(
                    Files.createDirectories(directory.resolve(module)).resolve(RESULT));
            Files.writeString(directory.resolve(module).resolve("pom.xml"), poms.get(module));
            modules.append("<module>").append(module).append("</module>");
        }
        Path pom = Files.writeString(directory.resolve("pom.xml"), """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>io.github.raftns.lab</groupId>
              <artifactId>class-paths</artifactId>
              <version>1</version>
              <packaging>pom</packaging>
              <modules>%s</modules>
            </project>
            """.formatted(modules));
        ChildExit offline = maven(name, pom, Optional.of("-o"));
        if (offline.code() != 0) {
            ChildExit online = maven(name, pom, Optional.empty());
            if (online.code() != 0) {
                throw new IllegalStateException("Maven cannot resolve the class path of " + name + ", exit code "
                        + online.code() + ". Its output:\n" + online.output());
            }
        }
    }

    /** The lab's Maven ends soon, so the optimising compiler would only take CPU time from it. */
    static String mavenOptions() {
        return "-XX:TieredStopAtLevel=1 " + System.getenv().getOrDefault("MAVEN_OPTS", "");
    }

    private static ChildExit maven(String name, Path pom, Optional<String> offline)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(TestJvm.maven(), "-B", "-ntp"));
        offline.ifPresent(words::add);
        TestJvm.mavenRepository().ifPresent(repository -> words.add("-Dmaven.repo.local=" + repository));
        words.addAll(List.of("-f", pom.toString(), GOAL));
        words.addAll(List.of("-Dmdep.outputFile=" + RESULT, "-Dmdep.includeScope=runtime"));
        ChildProcess maven = ChildProcess.start(new ChildSpec(
                "mvn for " + name,
                words,
                pom.getParent(),
                Map.of("JAVA_HOME", TestJvm.javaHome().toString(), "MAVEN_OPTS", mavenOptions()),
                pom.resolveSibling(name + (offline.isPresent() ? ".offline.log" : ".online.log")),
                Optional.empty(),
                RESOLVE_TIMEOUT));
        int code = maven.awaitExit(RESOLVE_TIMEOUT.plusSeconds(10));
        return new ChildExit(code, String.join("\n", maven.output().lines()));
    }
}

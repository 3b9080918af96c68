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

/** Builds the former release from the repository's history, once, and keeps it in the {@link BuildCache}. */
public enum FormerRelease {
    V0_7_0("0.7.0", "93d5f134c37438e51ac921c54915decacd51e082");

    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(10);

    private final String version;

    private final String commit;

    FormerRelease(String version, String commit) {
        this.version = version;

        this.commit = commit;
    }

    /** Returns the release before the present code.  */
    public static FormerRelease latest() {
        return V0_7_0;
    }

    /** Builds the latest one for {@code bin/bench}, and prints the path of its source tree. */
    public static void main(String[] arguments) throws InterruptedException {
        System.out.println(BuildCache.alone(latest()::built));
    }

    public String version() {
        return version;
    }

    /** Returns the class path of its node. */
    public String nodeClassPath() throws InterruptedException {
        return classPath("namesrv-raft", "raftns-namesrv");
    }

    /** Returns the class path of its native client. */
    public String clientClassPath() throws InterruptedException {
        return classPath("client", "raftns-client");
    }

    /** Returns the jar of its agent. */
    public Path agentJar() throws InterruptedException {
        return target("agent").resolve("raftns-agent-" + version + ".jar");
    }

    /** Returns its source tree with the release archive, from which its Dockerfile builds an image. */
    public Path treeWithArchive() throws InterruptedException {
        return BuildCache.alone(cache -> {
            Path tree = built(cache);
            if (Files.notExists(tree.resolve("dist/target/raftns-" + version + ".tar.gz"))) {
                packageModules(tree, "dist");
            }
            return tree;
        });
    }

    private Path target(String module) throws InterruptedException {
        return BuildCache.alone(this::built).resolve(module).resolve("target");
    }

    private String classPath(String module, String artifact) throws InterruptedException {
        Path target = target(module);
        return target.resolve(artifact + "-" + version + ".jar") + File.pathSeparator + target.resolve("lib/*");
    }

    private Path built(Path cache) throws IOException, InterruptedException {
        Path tree = cache.resolve("raftns-" + version);
        Path finished = tree.resolve("built-from-" + commit);
        if (!Files.exists(finished)) {
            extract(Files.createDirectories(tree));
            build(tree);
            Files.createFile(finished);
        }
        return tree;
    }

    private void extract(Path tree) throws InterruptedException {
        String archive = tree.resolve("source.tar").toString();
        try {
            Command.run("git", "-C", TestJvm.projectDirectory().toString(), "archive", "-o", archive, commit);
        } catch (IllegalStateException failure) {
            throw new IllegalStateException(
                    "Commit " + commit + " cannot be read. Run this test in a clone with the whole history"
                            + " (git fetch --unshallow).",
                    failure);
        }
        Command.run("tar", "-xf", archive, "-C", tree.toString());
    }

    private void build(Path tree) throws IOException, InterruptedException {
        // The checks take most of the compiler's time, and change no class.
        Path pom = tree.resolve("pom.xml");
        Files.writeString(
                pom, Files.readString(pom).replace("-Xplugin:ErrorProne", "-Xplugin:ErrorProne -XepDisableAllChecks"));
        packageModules(tree, "client,cli,namesrv-raft,agent");
    }

    private void packageModules(Path tree, String modules) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of(TestJvm.maven(), "-B", "-ntp"));
        TestJvm.mavenRepository().ifPresent(repository -> words.add("-Dmaven.repo.local=" + repository));
        words.addAll(List.of("-DskipTests", "-Dtests.uncompiled=true"));
        words.addAll(List.of("-Dcheckstyle.skip", "-Dspotless.check.skip", "-Dmdep.analyze.skip"));
        words.addAll(List.of("-pl", modules, "-am", "package"));
        ChildProcess maven = ChildProcess.start(new ChildSpec(
                "mvn for commit " + commit,
                words,
                tree,
                Map.of("JAVA_HOME", TestJvm.javaHome().toString(), "MAVEN_OPTS", MavenClassPath.mavenOptions()),
                tree.resolve("build.log"),
                Optional.empty(),
                BUILD_TIMEOUT));
        if (maven.awaitExit(BUILD_TIMEOUT.plusSeconds(10)) != 0) {
            throw new IllegalStateException("The build failed: " + maven);
        }
    }
}

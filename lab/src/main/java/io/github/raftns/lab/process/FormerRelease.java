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

/** Builds a former release from the repository's history, once, and keeps it in the {@link BuildCache}. */
public enum FormerRelease {
    /** The last release that wrote data directories of format 1. */
    V0_1_0("0.1.0-SNAPSHOT", 1, "3d828f69686d548b3731ebca03b3e1d7d2ed5353"),
    V0_2_0("0.2.0", 1, "f6944b29fc7c64b3bdc31032a5b7219c6223f3e7"),
    V0_3_0("0.3.0", 2, "0a4c84c78d84b7a35f60453ab254ee72245ee3f6"),
    V0_4_0("0.4.0", 3, "1fe3d5ec5b2f219d12705347572db77a14431dea"),
    V0_5_0("0.5.0", 4, "8819a88ca283c14164a13034a80201020ed7cfe7"),
    V0_6_0("0.6.0", 5, "c0da46fdb8fe55cd72bcd9a754e9e54321f291d3"),
    V0_7_0("0.7.0", 5, "93d5f134c37438e51ac921c54915decacd51e082");

    private static final Duration BUILD_TIMEOUT = Duration.ofMinutes(10);

    private final String version;
    private final int featureLevel;
    private final String commit;

    FormerRelease(String version, int featureLevel, String commit) {
        this.version = version;
        this.featureLevel = featureLevel;
        this.commit = commit;
    }

    /** Returns the release before the present code. A test names another only if it needs what that one lacks. */
    public static FormerRelease latest() {
        return values()[values().length - 1];
    }

    public String version() {
        return version;
    }

    /** Returns the highest feature level that its nodes support. */
    public int featureLevel() {
        return featureLevel;
    }

    /** Returns the class path of its node. */
    public String nodeClassPath() throws InterruptedException {
        return classPath("namesrv-raft", "raftns-namesrv");
    }

    /** Returns the class path of its native client. */
    public String clientClassPath() throws InterruptedException {
        return classPath("client", "raftns-client");
    }

    /** Returns the jar of its agent, which releases have from 0.3.0 on. */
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
        packageModules(tree, "client,namesrv-raft" + (Files.isDirectory(tree.resolve("agent")) ? ",agent" : ""));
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

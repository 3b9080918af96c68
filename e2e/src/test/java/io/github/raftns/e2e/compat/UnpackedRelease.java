package io.github.raftns.e2e.compat;

import com.sun.security.auth.module.UnixSystem;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Scripts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Unpacks the release archive into a read-only directory with a space in its name, and runs its scripts through a
 * symbolic link as an ordinary user. That user's PATH has {@code java} and a few basic tools, and no Maven, javac or
 * git. Owned by the test thread.
 */
final class UnpackedRelease {
    private static final Path PROJECT = Path.of(System.getProperty("raftns.basedir"));
    private static final List<String> TOOLS = List.of(
            "bash",
            "cat",
            "cksum",
            "dirname",
            "flock",
            "grep",
            "ln",
            "mkdir",
            "mktemp",
            "mv",
            "nohup",
            "readlink",
            "rm",
            "setsid",
            "sleep",
            "sort",
            "stat",
            "tail",
            "timeout");

    /** Switches to the user "nobody" when the tests run as root. */
    private static final List<String> AS_ORDINARY_USER = new UnixSystem().getUid() == 0
            ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
            : List.of();

    private final Path scratch;
    private final String version;

    private UnpackedRelease(Path scratch, String version) {
        this.scratch = scratch;
        this.version = version;
    }

    /** @param scratch an empty directory outside the checkout */
    static UnpackedRelease unpack(Path scratch, Path javaHome) throws IOException, InterruptedException {
        String version = Command.run(
                        "bash", "-c", "source \"$0/bin/lib/launch.sh\"; raftns_version", PROJECT.toString())
                .strip();
        Path archive = PROJECT.resolve("dist/target/raftns-" + version + ".tar.gz");
        if (Files.notExists(archive)) {
            throw new IllegalStateException(archive + " is missing. Build it with 'mvn -DskipTests package'.");
        }
        UnpackedRelease release = new UnpackedRelease(scratch, version);
        Path parent = Files.createDirectory(release.directory().getParent());
        Command.run("tar", "-xf", archive.toString(), "-C", parent.toString());
        Files.createSymbolicLink(scratch.resolve("raftns"), release.directory());

        Path path = Files.createDirectory(scratch.resolve("path"));
        Files.createSymbolicLink(path.resolve("java"), javaHome.resolve("bin/java"));
        for (String tool : TOOLS) {
            Files.createSymbolicLink(path.resolve(tool), onPath(tool));
        }
        Command.run("chmod", "-R", "a+rX", scratch.toString());
        Command.run("chmod", "-R", "a-w", parent.toString());
        Files.setPosixFilePermissions(
                Files.createDirectory(release.home()), PosixFilePermissions.fromString("rwxrwxrwx"));
        return release;
    }

    private static Path onPath(String tool) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(directory -> Path.of(directory, tool))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("This test needs " + tool + " on the PATH."));
    }

    String version() {
        return version;
    }

    /** Returns the archive's top folder. */
    Path directory() {
        return scratch.resolve("read only").resolve("raftns-" + version);
    }

    /** Returns the user's home directory. */
    Path home() {
        return scratch.resolve("home");
    }

    Scripts.Result run(String script, String... arguments) throws IOException, InterruptedException {
        return run(Map.of(), script, arguments);
    }

    Scripts.Result run(Map<String, String> variables, String script, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(AS_ORDINARY_USER);
        command.addAll(List.of("env", "-i", "HOME=" + home(), "PATH=" + scratch.resolve("path")));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.add(scratch.resolve("raftns/bin").resolve(script).toString());
        command.addAll(List.of(arguments));
        return new Scripts(scratch).run(new ProcessBuilder(command));
    }
}

package io.github.raftns.e2e.kubernetes;

import io.github.raftns.e2e.kubernetes.Dockerfile.Instruction;
import io.github.raftns.e2e.kubernetes.Dockerfile.Keyword;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.ResourceHolder;
import io.github.raftns.lab.process.TestJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the Dockerfile and starts containers of it, as a container engine would. An overlay of this machine's root file
 * system, with the JVM of the tests, takes the place of the base image. All mounts are in namespaces of their own, so
 * the machine does not change.
 */
final class Image implements AutoCloseable {
    private static final String MOUNT_BASE_IMAGE = """
            mount -t tmpfs layer "$0" && cd "$0" && mkdir upper work root \
            && mount -t overlay image -o lowerdir=/,upperdir=upper,workdir=work root \
            && mount --rbind /dev root/dev && mount --rbind /proc root/proc && mount --rbind /sys root/sys \
            && mkdir -p "root$2" && mount --bind "$1" "root$2" \
            && rm -f root/etc/resolv.conf && touch root/etc/resolv.conf""";

    private final Dockerfile dockerfile;
    private final ResourceHolder mounts;
    private final String root;

    /**
     * What a container engine is told about one container. Its root file system is always read-only.
     *
     * @param user as {@code UID:GID}
     * @param mounts directories and files of this machine, by their paths in the container
     * @param environment added to that of the image
     */
    record Spec(
            String hostName,
            LabNetwork.Host network,
            String user,
            Map<String, Path> mounts,
            Map<String, String> environment,
            List<String> command) {}

    private Image(Dockerfile dockerfile, ResourceHolder mounts, Path root) {
        this.dockerfile = dockerfile;
        this.mounts = mounts;
        this.root = root.toString();
    }

    /** @param directory an empty one */
    static Image mountBase(Dockerfile dockerfile, Path directory) {
        ResourceHolder mounts = ResourceHolder.begin(
                List.of("unshare", "-m"),
                MOUNT_BASE_IMAGE,
                ":",
                List.of(directory.toString(), TestJvm.javaHome().toString(), Dockerfile.JAVA_HOME));
        return new Image(dockerfile, mounts, directory.resolve("root"));
    }

    /** Carries out the instructions that change files. */
    void build() throws InterruptedException {
        for (Instruction instruction : dockerfile.instructions()) {
            if (instruction.keyword() == Keyword.ADD) {
                unpack(instruction.words().get(0), instruction.words().get(1));
            } else if (instruction.keyword() == Keyword.RUN) {
                List<String> words = inImage("unshare", "-n", "sh", "-ec", "ip link set lo up; exec \"$@\"", "sh");
                words.addAll(List.of("chroot", root));
                words.addAll(withEnvironment("/", Dockerfile.BASE_ENVIRONMENT));
                words.addAll(List.of("/bin/sh", "-c", instruction.text()));
                Command.run(words);
            }
        }
    }

    private void unpack(String source, String target) throws InterruptedException {
        Path archive = TestJvm.projectDirectory().resolve(source);
        if (Files.notExists(archive)) {
            throw new AssertionError(archive + " is missing; build it with: mvn -DskipTests package");
        }
        Command.run(inImage("tar", "-xzf", archive.toString(), "-C", root + target));
    }

    /** Gives a new volume the owner and mode of the image's directory, as Docker does. */
    void prepareVolume(Path volume) throws InterruptedException {
        String reference = "--reference=" + root + dockerfile.text(Keyword.VOLUME);
        Command.run(inImage("chown", reference, volume.toString()));
        Command.run(inImage("chmod", reference, volume.toString()));
    }

    Container run(Lab lab, Spec spec) {
        List<String> script = new ArrayList<>();
        script.add(line("hostname", spec.hostName()));
        spec.mounts().forEach((target, source) -> {
            if (Files.isDirectory(source)) {
                script.add(line("mkdir", "-p", root + target));
            }
            script.add(line("mount", "--bind", source.toString(), root + target));
        });
        script.add(line("mount", "-o", "remount,bind,ro", root));
        script.add(line("exec", "chroot", root) + " \"$@\"");

        List<String> asUser = asUser(spec);
        List<String> words = inImage();
        words.addAll(spec.network().wrapper());
        words.addAll(List.of("unshare", "-m", "-u", "sh", "-ec", String.join("\n", script), "sh"));
        words.addAll(asUser);
        words.addAll(spec.command());
        return new Container(lab.startCommand(spec.hostName(), words), spec.network(), asUser);
    }

    /** Runs the words that follow without any privilege, and kills them if the thread that started them ends. */
    private List<String> asUser(Spec spec) {
        String[] ids = spec.user().split(":", 2);
        Map<String, String> environment = new LinkedHashMap<>(dockerfile.environment());
        environment.putAll(spec.environment());
        List<String> words = new ArrayList<>(List.of("setpriv", "--reuid=" + ids[0], "--regid=" + ids[1]));
        words.addAll(List.of("--clear-groups", "--no-new-privs", "--bounding-set=-all", "--pdeathsig=KILL"));
        words.addAll(withEnvironment(dockerfile.text(Keyword.WORKDIR), environment));
        return words;
    }

    private static List<String> withEnvironment(String directory, Map<String, String> environment) {
        List<String> words = new ArrayList<>(List.of("env", "-i", "-C", directory));
        environment.forEach((name, value) -> words.add(name + "=" + value));
        return words;
    }

    private List<String> inImage(String... command) {
        List<String> words = new ArrayList<>(List.of("nsenter", "-t", Long.toString(mounts.pid()), "-m"));
        words.addAll(List.of(command));
        return words;
    }

    private static String line(String... words) {
        return Stream.of(words)
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    @Override
    public void close() {
        mounts.close();
    }
}

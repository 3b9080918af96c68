package io.github.raftns.lab.network;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.ResourceHolder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Gives one process a loop-mounted file system in a mount namespace of its own, so that it is gone when the process is.
 * It can be made to hang: whoever writes then waits in the kernel, as with a disk or a network storage that answers no
 * more. Needs root; owned by the test thread.
 */
public final class LoopDisk {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long BYTES = 2L * 1024 * 1024 * 1024;
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(20);

    /** $0 is the image and $1 the mount point; the rest is the program. */
    private static final String MOUNT = "mount -o loop \"$0\" \"$1\" && shift && exec \"$@\"";

    private final Path image;
    private final Path mountPoint;

    private LoopDisk(Path image, Path mountPoint) {
        this.image = image;
        this.mountPoint = mountPoint;
    }

    public static LoopDisk make(Path directory) throws InterruptedException {
        LoopDisk disk = new LoopDisk(imageFor(directory), directory.resolve("disk"));
        try {
            Files.createDirectories(disk.mountPoint);
            try (RandomAccessFile file = new RandomAccessFile(disk.image.toFile(), "rw")) {
                file.setLength(BYTES);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        Command.run("mkfs.ext4", "-q", "-F", disk.image.toString());
        return disk;
    }

    /** In memory where that can be had: what the brokers of the lab do to the real disk must not hold up the nodes. */
    private static Path imageFor(Path directory) {
        if (!Files.isWritable(MEMORY)) {
            return directory.resolve("disk.image");
        }
        try {
            Path image = Files.createTempFile(MEMORY, "raftns-lab-", ".image");
            image.toFile().deleteOnExit();
            return image;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** For a node's data, once its process has the disk. */
    public Path directory() {
        return mountPoint.resolve("data");
    }

    public Path image() {
        return image;
    }

    /** Runs a program that has the disk. */
    public List<String> wrapper() {
        return List.of(
                "unshare",
                "-m",
                "--propagation",
                "private",
                "sh",
                "-c",
                MOUNT,
                image.toString(),
                mountPoint.toString());
    }

    /** Every write waits from now on, until what is returned is closed. */
    public ResourceHolder hang(long pid) {
        return ResourceHolder.begin(
                List.of("nsenter", "-t", Long.toString(pid), "-m"),
                "fsfreeze -f \"$0\"",
                "fsfreeze -u \"$0\"",
                List.of(mountPoint.toString()));
    }

    /** Waits until the disk of a process that has ended can be mounted anew. */
    public void awaitReleased() {
        await(image + " is free")
                .atMost(RELEASE_TIMEOUT)
                .until(() -> Command.run("losetup", "-j", image.toString()).isBlank());
    }
}

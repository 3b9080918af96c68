package io.github.raftns.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes, syncs and replaces files so that they survive a power failure. Other users get no rights to them.
 *
 * <p>Every failure is a {@link StoreFault} that names the path and what was tried. Any thread.
 */
public final class Disk {
    private static final int RIGHTS_OF_OTHERS = 0b111;
    private static final int SETGID = 1 << 10;
    private static final String MODE = "unix:mode";

    // The group keeps what the umask allows, since Kubernetes gives volumes to a group.
    private static final FileAttribute<?> DIRECTORY_RIGHTS =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxrwx---"));
    public static final FileAttribute<?> FILE_RIGHTS =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-rw----"));

    private Disk() {}

    /** Syncs the content of a file, or the entries of a directory, to the disk. */
    public static void sync(Path path) {
        StandardOpenOption how = Files.isDirectory(path) ? StandardOpenOption.READ : StandardOpenOption.WRITE;
        try (FileChannel channel = FileChannel.open(path, how)) {
            channel.force(true);
        } catch (IOException e) {
            throw fault("sync", path, e);
        }
    }

    /** Creates a directory, and syncs its parent, which must exist. */
    public static void createDirectory(Path directory) {
        try {
            Files.createDirectory(directory, DIRECTORY_RIGHTS);
        } catch (IOException e) {
            throw fault("create the directory", directory, e);
        }
        sync(directory.toAbsolutePath().getParent());
    }

    /** Writes and syncs a new file. It does not sync the directory entry. */
    public static void write(Path file, byte[] content) {
        try (FileChannel channel =
                FileChannel.open(file, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW), FILE_RIGHTS)) {
            ByteBuffer bytes = ByteBuffer.wrap(content);
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        } catch (IOException e) {
            throw fault("write", file, e);
        }
    }

    /** Replaces a file atomically through a sibling ending in .tmp, so a crash leaves the old or the new content. */
    public static void replace(Path file, byte[] content) {
        Path fresh = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            Files.deleteIfExists(fresh);
            write(fresh, content);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw fault("replace", file, e);
        }
        sync(file.toAbsolutePath().getParent());
    }

    /** Takes all rights from the users outside its group. The other bits stay, such as that which passes the group on. */
    public static void closeToOthers(Path path) throws IOException {
        int mode = (int) Files.getAttribute(path, MODE);
        if ((mode & RIGHTS_OF_OTHERS) != 0) {
            try {
                Files.setAttribute(path, MODE, mode & ~RIGHTS_OF_OTHERS);
            } catch (FileSystemException refused) {
                // The systemd unit forbids every mode that has this bit (RestrictSUIDSGID).
                Files.setAttribute(path, MODE, mode & ~RIGHTS_OF_OTHERS & ~SETGID);
            }
        }
    }

    /** The names in a directory, in order. */
    public static List<Path> list(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException e) {
            throw fault("list", directory, e);
        }
    }

    /** Deletes a file, or a directory with all that it contains. A missing path is no error. */
    public static void deleteTree(Path path) {
        try {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                list(path).forEach(Disk::deleteTree);
            }
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw fault("delete", path, e);
        }
    }

    /** The bytes of all files below a directory; files that vanish meanwhile do not count. */
    public static long bytesBelow(Path path) {
        try {
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
            if (!found.isDirectory()) {
                return found.size();
            }
            try (Stream<Path> entries = Files.list(path)) {
                return entries.mapToLong(Disk::bytesBelow).sum();
            }
        } catch (NoSuchFileException e) {
            return 0; // it was deleted after its directory was listed
        } catch (IOException e) {
            throw fault("measure", path, e);
        }
    }

    /** A fault that says what could not be done with which path. */
    public static StoreFault fault(String operation, Path path, IOException e) {
        return new StoreFault("cannot " + operation + " " + path + ": " + e, e);
    }
}

package io.github.raftns.store.checkpoint;

import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreFault;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds a manifest to a store's checkpoint, and reads every byte to do so. The files are immutable, so any thread may do
 * this while the store is being written.
 */
public final class CheckpointWriter {
    private CheckpointWriter() {}

    /**
     * Computes the checksums of a checkpoint's files, and writes the manifest beside them. It syncs all of them.
     *
     * @param index of the last log entry in the checkpoint
     * @param term of that entry
     * @param digest of its rows
     * @throws StoreFault when there is a manifest already, something that is not a plain file, or the disk fails
     */
    public static Manifest seal(Path checkpoint, long index, long term, String digest) {
        Path target = checkpoint.resolve(Manifest.FILE_NAME);
        if (Files.exists(target)) {
            throw new StoreFault("cannot seal the checkpoint " + checkpoint + ": it has a manifest already");
        }
        List<ManifestFile> files = new ArrayList<>();
        for (Path file : Disk.list(checkpoint)) {
            files.add(describe(file));
        }
        sync(checkpoint);
        Manifest manifest = new Manifest(index, term, digest, files);
        Disk.replace(target, ManifestText.format(manifest));
        return manifest;
    }

    /** Syncs the files of a checkpoint, its directory and the parent directory. */
    public static void sync(Path checkpoint) {
        Disk.list(checkpoint).forEach(Disk::sync);
        Disk.sync(checkpoint);
        Disk.sync(checkpoint.toAbsolutePath().getParent());
    }

    private static ManifestFile describe(Path file) {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new StoreFault("cannot seal a checkpoint with " + file + " in it: that is not a plain file");
        }
        try {
            return ManifestFile.of(file);
        } catch (IllegalArgumentException e) {
            throw new StoreFault("cannot seal a checkpoint with " + file + " in it: " + e.getMessage(), e);
        }
    }
}

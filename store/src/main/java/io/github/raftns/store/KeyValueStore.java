package io.github.raftns.store;

import java.nio.file.Path;

/**
 * Stores an ordered map of byte strings, and changes it in atomic batches.
 *
 * <p>After a crash of the process the content is that after some prefix of the written batches: none is torn, none is
 * missing before one that is there. After a power failure the same holds, for a possibly shorter prefix.
 */
public interface KeyValueStore extends Reads, AutoCloseable {
    /**
     * Applies all of the batch or nothing. Only one thread writes.
     *
     * @throws StoreFault when it could not be written; the store must then not be written again
     */
    void write(WriteBatch batch);

    /** Returns a snapshot of the content. It stays readable until it is closed, even if the store is closed first. */
    StoreSnapshot snapshot();

    /**
     * Writes a copy of the content as it is now into a directory that must not exist yet; hard links where possible.
     * To be called by the writer thread. The files need not be on disk yet, so that another thread can sync them.
     *
     * @throws StoreFault when it could not be written
     */
    void checkpoint(Path directory);

    /** Releases the store once the last open handle is closed. Idempotent. */
    @Override
    void close();
}

package io.github.raftns.rpc.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/**
 * Holds the bytes of the TLS files at one moment. Changes are detected by comparing these bytes, so modification times
 * and the targets of symbolic links do not matter.
 */
record TlsContents(ByteBuffer chain, ByteBuffer key, Optional<ByteBuffer> trusted) {
    /** The size limit of a file. It guards against a device or a log that is configured by mistake. */
    private static final int FILE_BYTES_MAX = 1 << 20;

    static TlsContents read(TlsFiles files, boolean verifyClients) throws TlsFault {
        Optional<ByteBuffer> trusted = verifyClients && files.trusted().isPresent()
                ? Optional.of(read(files.trusted().get()))
                : Optional.empty();
        return new TlsContents(read(files.chain()), read(files.key()), trusted);
    }

    static ByteBuffer read(NamedFile named) throws TlsFault {
        try (InputStream in = Files.newInputStream(named.file())) {
            byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX) {
                throw new TlsFault(named + ": has more than the " + FILE_BYTES_MAX + " bytes expected at most");
            }
            return ByteBuffer.wrap(bytes);
        } catch (NoSuchFileException missing) {
            throw new TlsFault(named + ": there is no such file", missing);
        } catch (IOException unreadable) {
            throw new TlsFault(named + ": cannot be read: " + TlsFault.reason(unreadable), unreadable);
        }
    }

    /** Omits the key's bytes. */
    @Override
    public String toString() {
        return "contents of " + chain.capacity() + " and " + key.capacity() + " bytes";
    }
}

package io.github.raftns.rpc.tls;

import io.github.raftns.rpc.model.ShellText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Holds the bytes of the TLS files at one moment. Changes are detected by comparing these bytes, so modification times
 * and the targets of symbolic links do not matter.
 */
record TlsContents(ByteBuffer chain, ByteBuffer key, Optional<ByteBuffer> trusted) {
    /** The size limit of a file. It guards against a device or a log that is configured by mistake. */
    private static final int FILE_BYTES_MAX = 1 << 20;

    private static final Pattern WIDE_PEM = Pattern.compile("B\0+E\0+G\0+I\0+N");

    static TlsContents read(TlsFiles files, boolean verifyClients) throws TlsFault {
        Optional<ByteBuffer> trusted = verifyClients && files.trusted().isPresent()
                ? Optional.of(read(files.trusted().get()))
                : Optional.empty();
        return new TlsContents(read(files.chain()), read(files.key()), trusted);
    }

    /** Reads one file that holds both the certificates and the key, and that other users must not be able to read. */
    static TlsContents readPrivate(NamedFile named) throws TlsFault {
        ByteBuffer content = read(named);
        try {
            if (Files.getPosixFilePermissions(named.file()).contains(PosixFilePermission.OTHERS_READ)) {
                throw new TlsFault(named + ": every user of this host can read it; run: chmod o= "
                        + ShellText.quoted(named.file().toString()));
            }
        } catch (IOException unreadable) {
            throw new TlsFault(named + ": cannot be read: " + TlsFault.reason(unreadable), unreadable);
        }
        return new TlsContents(content, content, Optional.empty());
    }

    static ByteBuffer read(NamedFile named) throws TlsFault {
        try (InputStream in = Files.newInputStream(named.file())) {
            byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX) {
                throw new TlsFault(named + ": has more than the " + FILE_BYTES_MAX + " bytes expected at most");
            }
            if (WIDE_PEM.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).find()) {
                throw new TlsFault(named + ": is UTF-16 or UTF-32, which PEM does not allow; save it as UTF-8");
            }
            return ByteBuffer.wrap(bytes);
        } catch (NoSuchFileException missing) {
            throw new TlsFault(named + ": there is no such file", missing);
        } catch (AccessDeniedException denied) {
            throw new TlsFault(named + ": cannot be read by this user; make the user its owner", denied);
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

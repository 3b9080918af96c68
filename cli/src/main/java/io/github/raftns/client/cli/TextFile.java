package io.github.raftns.client.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a small text file that a user has written. No message repeats its content. */
final class TextFile {
    private TextFile() {}

    /**
     * Returns the text without a byte-order mark.
     *
     * @param kind such as "credentials file"
     * @param advice ends the message about a file that is too large
     */
    static String read(Path file, String kind, int bytesMax, String advice) throws CliFailure {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString(), kind, bytesMax, advice);
        } catch (IOException unreadable) {
            throw unreadable(file.toString(), kind, unreadable);
        }
    }

    /** Does the same for a stream, which messages call {@code file}. */
    static String read(InputStream in, String file, String kind, int bytesMax, String advice) throws CliFailure {
        try {
            byte[] content = in.readNBytes(bytesMax + 1);
            if (content.length > bytesMax) {
                throw new CliFailure(file + " is too large for the " + kind + "; " + advice);
            }
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString();
            if (text.indexOf(0) >= 0) {
                throw notUtf8(file); // it may be UTF-16 without a byte-order mark
            }
            return text.replaceFirst("^\\x{feff}", "");
        } catch (CharacterCodingException otherEncoding) {
            throw notUtf8(file);
        } catch (IOException unreadable) {
            throw unreadable(file, kind, unreadable);
        }
    }

    private static CliFailure unreadable(String file, String kind, IOException cause) {
        return new CliFailure("cannot read the " + kind + " " + file + ": " + FileProblems.text(cause));
    }

    private static CliFailure notUtf8(String file) {
        return new CliFailure(file + " is not UTF-8 text; save it as UTF-8");
    }
}

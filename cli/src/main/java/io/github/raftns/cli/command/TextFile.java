package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a text file that a user has written, in any encoding that a node accepts. Errors never quote its content. */
public final class TextFile {
    public static final String NOT_UNICODE =
            "has other characters than ASCII, and the file is not UTF-8; save it as UTF-8";

    private TextFile() {}

    /**
     * Returns the text without a byte-order mark. The caller must refuse a value that is not {@linkplain
     * FileText#isCertain certain}.
     *
     * @param kind such as "credentials file"
     * @param advice ends the message about a file that is too large
     */
    public static FileText read(Path file, String kind, int bytesMax, String advice) throws CliFailure {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString(), kind, bytesMax, advice);
        } catch (IOException unreadable) {
            throw unreadable(file.toString(), kind, unreadable);
        }
    }

    /** Reads a stream like a file. Error messages name it by the argument {@code file}. */
    public static FileText read(InputStream in, String file, String kind, int bytesMax, String advice)
            throws CliFailure {
        byte[] content;
        try {
            content = in.readNBytes(bytesMax + 1);
        } catch (IOException unreadable) {
            throw unreadable(file, kind, unreadable);
        }
        if (content.length > bytesMax) {
            throw new CliFailure(file + " is too large for the " + kind + "; " + advice);
        }
        return decode(content, file);
    }

    public static FileText decode(byte[] content, String file) throws CliFailure {
        return FileText.decode(content).orElseThrow(() -> new CliFailure(file + " " + FileText.NOT_TEXT));
    }

    private static CliFailure unreadable(String file, String kind, IOException cause) {
        return new CliFailure("cannot read the " + kind + " " + file + ": " + FileProblems.text(cause));
    }
}

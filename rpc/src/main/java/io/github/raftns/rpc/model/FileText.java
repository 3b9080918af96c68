package io.github.raftns.rpc.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Holds the text of a file that a user has written, read as UTF-8 unless a byte-order mark names UTF-16 or UTF-32.
 * Nodes and {@code ns} use it and bring Commons IO for it, whereas the Java client does neither.
 *
 * @param text without the byte-order mark
 * @param unicode false if some bytes could not be decoded, as in GBK or Latin-1. Such a file may still be read if they
 *     stand in comments. Other bytes may have been decoded by chance, so each character outside ASCII is then U+FFFD.
 */
public record FileText(String text, boolean unicode) {
    /** Follows the name of a file for which {@link #decode} returns empty. */
    public static final String NOT_TEXT =
            "is not text, or is UTF-16 or UTF-32 without a byte-order mark; save it as UTF-8";

    /** Returns empty if the text would have a zero character. */
    public static Optional<FileText> decode(byte[] bytes) {
        try (BOMInputStream in = BOMInputStream.builder()
                .setByteArray(bytes)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get()) {
            Charset charset = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8;
            byte[] content = in.readAllBytes();
            String text = new String(content, charset);
            boolean unicode = Arrays.equals(text.getBytes(charset), content);
            return text.indexOf(0) >= 0
                    ? Optional.empty()
                    : Optional.of(new FileText(unicode ? text : text.replaceAll("\\P{ASCII}", "\ufffd"), unicode));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Returns whether a part of the text means the same in whichever encoding the file may be. */
    public boolean isCertain(String part) {
        return unicode || part.chars().allMatch(character -> character < 128);
    }
}

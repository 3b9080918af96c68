package io.github.raftns.rpc.model;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;

/**
 * Holds the text of a file whose encoding is not declared. Nodes and {@code ns} read all files that users write with
 * it.
 *
 * @param text may begin with a byte-order mark
 * @param unicode false if the file is in an encoding such as GBK or Latin-1. These cannot be told apart, so each byte
 *     is then one character, and only the ASCII characters are certain.
 */
public record FileText(String text, boolean unicode) {
    private static final List<Charset> WIDE =
            List.of(Charset.forName("UTF-32LE"), Charset.forName("UTF-32BE"), UTF_16LE, UTF_16BE);

    private static final String UTF_8_BOM = "\u00ef\u00bb\u00bf";

    /** Returns empty if the bytes are not text. */
    public static Optional<FileText> decode(byte[] bytes) {
        String narrow = new String(bytes, ISO_8859_1);
        if (narrow.indexOf(0) < 0) {
            return Optional.of(strictly(bytes, UTF_8)
                    .map(text -> new FileText(text, true))
                    .orElseGet(() -> new FileText(narrow.replace(UTF_8_BOM, ""), false)));
        }
        // Only UTF-16 and UTF-32 have zero bytes. With or without a byte-order mark, the right one yields ASCII at the
        // start.
        return WIDE.stream()
                .flatMap(charset -> strictly(bytes, charset).stream())
                .filter(text ->
                        text.indexOf(0) < 0 && (text.isEmpty() || text.charAt(0) == '\ufeff' || text.charAt(0) < 128))
                .findFirst()
                .map(text -> new FileText(text, true));
    }

    /** Returns whether a part of the text means the same in whichever encoding the file may be. */
    public boolean isCertain(String part) {
        return unicode || part.chars().allMatch(character -> character < 128);
    }

    /** Returns empty if the bytes are not valid in the encoding. */
    private static Optional<String> strictly(byte[] bytes, Charset charset) {
        try {
            return Optional.of(
                    charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException otherEncoding) {
            return Optional.empty();
        }
    }
}

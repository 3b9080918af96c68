package io.github.raftns.rpc.model;

import java.util.Optional;

/**
 * Finds characters that look like the syntax of a file or a list, but are not read as such. Word processors, Chinese
 * input methods and DOS leave them. No result repeats the text, which may be a secret.
 */
public final class Lookalikes {
    private Lookalikes() {}

    /** Names the first such character, as in "a curly quote". */
    public static Optional<String> firstIn(String text) {
        return text.chars().mapToObj(Lookalikes::name).flatMap(Optional::stream).findFirst();
    }

    /** Returns the end of a message whose subject is the text, if that has such a character. */
    public static Optional<String> problem(String text) {
        return firstIn(text).map(name -> "has " + name + "; remove it, or type the ASCII character that you mean");
    }

    /** Returns the {@link #problem} of the first character, for a text such as a path in which any other may occur. */
    public static Optional<String> problemAtStart(String text) {
        return problem(text.substring(0, Math.min(1, text.length())));
    }

    private static Optional<String> name(int character) {
        return switch (character) {
            case '\u2018', '\u2019', '\u201a', '\u201c', '\u201d', '\u201e' -> Optional.of("a curly quote");
            case '\uff02', '\uff07' -> Optional.of("a full-width quote");
            case '\uff0c', '\u3001', '\uff1b', '\uff1a', '\uff1d' -> Optional.of("a full-width separator");
            case 0x1a -> Optional.of("a Ctrl-Z");
            default -> Optional.empty();
        };
    }
}

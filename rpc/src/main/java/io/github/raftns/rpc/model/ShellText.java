package io.github.raftns.rpc.model;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Writes words for the commands that messages suggest, so that a shell takes a name as text whatever it holds.
 *
 * <p>What the user must fill in is written without quotes as {@code <QUEUES>}. A shell takes that for a redirection
 * that fails, and so does not run the command.
 */
public final class ShellText {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    /** The characters that a terminal or a log does not show as they are. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    /** Replaces a word that a shell would cut or alter. It is a syntax error, so the command cannot run. */
    private static final String IMPOSSIBLE = "(no command line can hold this name)";

    private ShellText() {}

    /** A word with unprintable characters gets the form {@code $'a\012b'} of bash, zsh and ksh. */
    public static String quoted(String word) {
        if (word.indexOf(0) >= 0 || !StandardCharsets.UTF_8.newEncoder().canEncode(word)) {
            return IMPOSSIBLE;
        }
        if (UNPRINTABLE.matcher(word).find()) {
            return withOctalEscapes(word);
        }
        boolean isPlain = PLAIN.matcher(word).matches() && !word.startsWith("="); // zsh expands =word
        return isPlain ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the command with one argument that is not taken for an option. */
    public static String command(String command, String argument) {
        return command + (argument.startsWith("-") ? " -- " : " ") + quoted(argument);
    }

    private static String withOctalEscapes(String word) {
        StringBuilder text = new StringBuilder("$'");
        for (byte each : word.getBytes(StandardCharsets.UTF_8)) {
            String character = Character.toString(Byte.toUnsignedInt(each));
            text.append(PLAIN.matcher(character).matches() ? character : String.format("\\%03o", each));
        }
        return text.append('\'').toString();
    }
}

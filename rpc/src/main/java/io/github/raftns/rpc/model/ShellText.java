package io.github.raftns.rpc.model;

import java.util.regex.Pattern;

/** Writes words for the commands that messages suggest, so that a shell takes a name as text whatever it holds. */
public final class ShellText {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    private ShellText() {}

    public static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the command with one argument that is not taken for an option. */
    public static String command(String command, String argument) {
        return command + (argument.startsWith("-") ? " -- " : " ") + quoted(argument);
    }
}

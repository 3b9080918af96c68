package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.Printable;
import java.nio.charset.CharacterCodingException;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/** Says in one line why a JSON document cannot be read. */
public final class JsonProblem {
    /** Matches the remark in Jackson's messages on where a bracket was opened, which gives the place as unknown. */
    private static final Pattern JACKSONS_PLACE = Pattern.compile(" \\([\\w ]+ at \\[Source: [^\\]]*\\]\\)");

    /** Matches the remarks that name a setting of Jackson, which no user can change. */
    private static final Pattern JACKSONS_SETTING =
            Pattern.compile(", from `[^`]*`|: enable `[^`]*` to allow| \\(not recognized as one since [^)]*\\)");

    private JsonProblem() {}

    /** Returns a parse error, also a wrapped one, with its line and column, or else the message of the exception. */
    public static String of(Exception unreadable) {
        Throwable problem = unreadable.getCause() instanceof JacksonException cause ? cause : unreadable;
        if (problem.getCause() instanceof CharacterCodingException) {
            return "the text is not UTF-8";
        }
        if (problem instanceof JacksonException wrong) {
            String message = JACKSONS_PLACE
                    .matcher(String.valueOf(wrong.getOriginalMessage()))
                    .replaceAll("");
            return Printable.excerpt(JACKSONS_SETTING.matcher(message).replaceAll("")) + place(wrong);
        }
        return Printable.excerpt(String.valueOf(unreadable.getMessage()));
    }

    /** Returns the end of a message with the line and the column, if they are known. */
    static String place(JacksonException wrong) {
        TokenStreamLocation place = wrong.getLocation();
        return place == null || place.getLineNr() < 1
                ? ""
                : ", at line " + place.getLineNr() + ", column " + place.getColumnNr();
    }
}

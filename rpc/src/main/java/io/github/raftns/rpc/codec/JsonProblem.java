package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.Printable;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/** Says in one line why a JSON document cannot be read. */
public final class JsonProblem {
    /** Matches the remark in Jackson's messages on where a bracket was opened, which gives the place as unknown. */
    private static final Pattern JACKSONS_PLACE = Pattern.compile(" \\([\\w ]+ at \\[Source: [^\\]]*\\]\\)");

    private JsonProblem() {}

    /** Returns a parse error, also a wrapped one, with its line and column, or else the message of the exception. */
    public static String of(Exception unreadable) {
        Throwable problem = unreadable.getCause() instanceof JacksonException cause ? cause : unreadable;
        if (problem instanceof JacksonException wrong) {
            TokenStreamLocation place = wrong.getLocation();
            String message = JACKSONS_PLACE
                    .matcher(String.valueOf(wrong.getOriginalMessage()))
                    .replaceAll("");
            return Printable.excerpt(message)
                    + (place == null || place.getLineNr() < 1
                            ? ""
                            : ", at line " + place.getLineNr() + ", column " + place.getColumnNr());
        }
        return Printable.excerpt(String.valueOf(unreadable.getMessage()));
    }
}

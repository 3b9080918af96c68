package io.github.raftns.rpc.codec;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.github.raftns.rpc.model.Printable;
import java.util.regex.Pattern;

/** Says in one line why a JSON document cannot be read. */
public final class JsonProblem {
    /** Matches a place in Jackson's messages, whose details about the source mean nothing to a reader. */
    private static final Pattern JACKSONS_PLACE = Pattern.compile("\\[Source: [^;]*; ([^\\]]*)\\]");

    private JsonProblem() {}

    /** Returns a parse error with its line and column, or the message of any other exception. */
    public static String of(Exception unreadable) {
        if (unreadable instanceof JsonProcessingException wrong) {
            JsonLocation place = wrong.getLocation();
            String message = JACKSONS_PLACE
                    .matcher(String.valueOf(wrong.getOriginalMessage()))
                    .replaceAll("$1");
            return Printable.excerpt(message)
                    + (place == null ? "" : ", at line " + place.getLineNr() + ", column " + place.getColumnNr());
        }
        return Printable.excerpt(String.valueOf(unreadable.getMessage()));
    }
}

package io.github.raftns.cli.node;

import io.github.raftns.rpc.codec.JsonProblem;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Printable;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.DatabindException;

/** Reads a JSON object that a server or {@code ns} has written, and says in one line why it cannot. */
public final class JsonReplies {
    private JsonReplies() {}

    /** @throws IOException if the body is no object of this type; the message is one line that says what is wrong */
    public static <T> T read(EncodedBody body, Class<T> type) throws IOException {
        try {
            return Optional.ofNullable(JsonRecords.MAPPER.readValue(body.toByteArray(), type))
                    .orElseThrow(() -> new IOException("it is not one JSON object"));
        } catch (JacksonException unreadable) {
            throw new IOException(problem(unreadable));
        }
    }

    /** Says what is wrong with a document. Jackson's own texts about types and limits would name its classes. */
    public static String problem(JacksonException unreadable) {
        return switch (unreadable) {
            case StreamConstraintsException _ -> "a value is too long or is nested too deeply";
            case DatabindException _ ->
                unreadable.getPath().stream()
                        .map(JacksonException.Reference::getPropertyName)
                        .filter(Objects::nonNull)
                        .reduce((_, inner) -> inner)
                        .map(field -> "the field '" + Printable.excerpt(field) + "' has an unexpected value")
                        .orElse("it is not one JSON object");
            default -> JsonProblem.of(unreadable);
        };
    }
}

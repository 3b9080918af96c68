package io.github.raftns.rpc.message;

import java.util.Objects;

/**
 * Holds the header fields that every request has.
 *
 * @param version ordinal of the sender's RocketMQ version
 * @param opaque the sender's number for this request, echoed in its reply
 * @param oneway the sender wants no reply
 * @param form the form the request came in, and so the form of its reply
 * @param marks what it says in our own ext-fields; null for the request of a stock peer, which has none
 */
public record RequestHeader(
        int code, Language language, int version, int opaque, boolean oneway, HeaderForm form, Marks marks) {
    public RequestHeader {
        Objects.requireNonNull(form, "form");
        Objects.requireNonNull(language, "language");
    }

    /** Creates the header of a sender in Java. */
    public RequestHeader(int code, int version, int opaque, boolean oneway, HeaderForm form, Marks marks) {
        this(code, Language.JAVA, version, opaque, oneway, form, marks);
    }

    /** Whether it carries our marker ({@link Marker#REQUEST}): its reply may hold our codes and fields. */
    public boolean marked() {
        return marks != null;
    }
}

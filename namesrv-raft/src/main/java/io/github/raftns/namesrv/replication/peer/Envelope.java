package io.github.raftns.namesrv.replication.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import java.io.Serializable;

/**
 * Carries protobuf bytes from one node to another. Its fields travel as Hessian, so they are plain and set by
 * reflection. The content follows them as it is, because Hessian would read a topic table byte by byte.
 */
abstract class Envelope implements Serializable {
    private static final long serialVersionUID = 1L;

    private int contentBytes;
    private transient byte[] content;

    /** For Hessian alone, which fills the fields. */
    Envelope() {}

    Envelope(byte[] content) {
        this.contentBytes = content.length;
        this.content = content;
    }

    byte[] content() {
        return content;
    }

    /** Gives a received envelope the bytes behind its fields, and returns whether they are as many as it announced. */
    boolean attach(byte[] received) {
        content = received;
        return received.length == contentBytes;
    }

    /** @throws IllegalArgumentException when the content is not a message of this type */
    final <M> M parse(Parser<M> parser) {
        try {
            return parser.parseFrom(content());
        } catch (InvalidProtocolBufferException unreadable) {
            throw new IllegalArgumentException("the message is not readable: " + unreadable.getMessage(), unreadable);
        }
    }
}

package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.WriteNumber;
import java.util.Objects;

/**
 * Wraps a native client's write with its session and sequence number ({@link ExtensionFields#SESSION}), so that it is
 * applied once however often it is sent.
 */
public record SequencedRequest(WriteNumber number, WriteRequest write) implements Request {
    public SequencedRequest {
        Objects.requireNonNull(number, "number");
        Objects.requireNonNull(write, "write");
    }

    @Override
    public int retainedBytes() {
        return write.retainedBytes();
    }
}

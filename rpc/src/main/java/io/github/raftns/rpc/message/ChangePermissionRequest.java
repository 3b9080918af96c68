package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.BrokerName;
import java.util.Objects;

/**
 * Wipes the write permission of a broker name, as {@code WIPE_WRITE_PERMISSION} (code 205), or restores it, as
 * {@code ADD_WRITE_PERMISSION} (code 327).
 */
public record ChangePermissionRequest(BrokerName broker, boolean writable) implements WriteRequest {
    public ChangePermissionRequest {
        Objects.requireNonNull(broker, "broker");
    }
}

package io.github.raftns.client.api;

import io.github.raftns.rpc.model.HostPort;
import java.util.Objects;

/**
 * Describes one node as this client knows it.
 *
 * @param standing its health
 * @param last the stamp of its latest response: its id, its applied index and the age of its leader contact;
 *     {@link Stamp#NONE} before the first response
 */
public record NodeView(HostPort address, Standing standing, Stamp last) {
    public NodeView {
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(standing, "standing");
        Objects.requireNonNull(last, "last");
    }
}

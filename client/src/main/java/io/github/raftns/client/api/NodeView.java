package io.github.raftns.client.api;

import io.github.raftns.rpc.model.HostPort;
import java.util.Objects;

/**
 * Describes one node as this client knows it.
 *
 * @param health how the client judges it
 * @param last the stamp of its latest response: its id, its applied index and the age of its leader contact;
 *     {@link Stamp#NONE} before the first response
 */
public record NodeView(HostPort address, NodeHealth health, Stamp last) {
    public NodeView {
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(health, "health");
        Objects.requireNonNull(last, "last");
    }
}

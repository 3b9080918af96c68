package io.github.raftns.client.api;

import io.github.raftns.rpc.model.HostPort;
import java.util.Objects;

/**
 * Identifies one member of the cluster by its id and its advertised address.
 *
 * @param id unique in the cluster, never reused for another machine
 * @param address where it says that clients reach it
 */
public record Member(String id, HostPort address) {
    public Member {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(address, "address");
    }

    /**
     * Reads {@code id@host:port}.
     *
     * @throws IllegalArgumentException with the text when it has another form
     */
    public static Member parse(String text) {
        int at = text.lastIndexOf('@');
        if (at < 1) {
            throw new IllegalArgumentException("'" + text + "' is not id@host:port");
        }
        return new Member(text.substring(0, at), HostPort.parse(text.substring(at + 1)));
    }

    @Override
    public String toString() {
        return id + "@" + address;
    }
}

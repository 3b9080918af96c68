package io.github.raftns.client.api;

/**
 * Represents a running watch of routes. It lasts until it or the client is closed: after any failure the client
 * reconnects, to the same node or another, and resumes where it was. Any thread.
 */
public interface RouteWatch extends AutoCloseable {
    /** After this its listener is not called any more; a call in progress continues. Returns at once. */
    @Override
    void close();
}

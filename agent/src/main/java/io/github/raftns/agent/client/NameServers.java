package io.github.raftns.agent.client;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;

/** Gives access to a client's list of NameServers, its choice among them, and its connections to them. */
public interface NameServers {
    boolean usesTls();

    List<String> listed();

    /** Returns the server to which lookups go. There is none before the first lookup. */
    Optional<String> chosen();

    /**
     * Sends further lookups to another server, unless the client has made a new choice itself. Connect first, because the
     * client ignores a choice without a connection. The former connection stays open, so lookups on it can still succeed.
     */
    boolean choose(Optional<String> expected, String address);

    /** Returns the open connection to a server. It is the same object for as long as the socket is the same. */
    Optional<Connection> connection(String address);

    /** Returns the open connection to a server, or waits for a new one until the client's connect timeout. */
    Optional<Connection> connect(String address);

    /** Passes the bodies of servers' requests with this code to the receiver, and answers them with success. */
    void receive(int code, ExecutorService executor, BiConsumer<Connection, byte[]> receiver);
}

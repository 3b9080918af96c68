package io.github.raftns.agent.client;

import java.util.Map;
import java.util.Optional;

/**
 * Sends the agent's requests on one of the application's connections, so they have its TLS and its key. A request waits
 * up to 3 s, and returns nothing if there is no reply by then.
 */
public interface Connection {
    String address();

    boolean isOpen();

    /** Returns whether its NameServer is also a broker of the client, as RocketMQ's proxy is for a remoting client. */
    boolean carriesMessages();

    /** @param extFields are added after the request has been signed */
    Optional<Reply> getKv(String namespace, String key, Map<String, String> extFields);

    void getKvOneway(String namespace, String key, Map<String, String> extFields);

    Optional<Reply> lookUp(String topic);

    Optional<Reply> request(int code, byte[] body);

    void sendOneway(int code, byte[] body);

    /** Unlike requests to a NameServer, this never closes the connection, which keyed sends and consumers use too. */
    Optional<Reply> askBroker(int code, byte[] body);
}

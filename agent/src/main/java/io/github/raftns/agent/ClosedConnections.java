package io.github.raftns.agent;

import io.github.raftns.agent.stock.RemotingClient;
import java.util.List;

/**
 * Fails the requests that wait on a closed connection, while the client still has time to retry them. Without the agent,
 * a 4.x client lets them time out when the server closes the connection normally. Any client does so if another thread
 * has replaced the connection before the close is handled.
 */
final class ClosedConnections {
    private final List<RemotingClient> clients;
    private final BackgroundTask task;

    ClosedConnections(List<RemotingClient> clients, BackgroundTask task) {
        this.clients = clients;
        this.task = task;
    }

    void poll() {
        if (task.isIdle()
                && clients.stream()
                        .anyMatch(
                                client -> !client.requestsOnClosedConnections().isEmpty())) {
            task.start(this::failRequests);
        }
    }

    /** Runs on a worker, because a request's callback can block. */
    private boolean failRequests() {
        for (RemotingClient client : clients) {
            client.requestsOnClosedConnections().forEach(client::failRequest);
        }
        return true;
    }
}

package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Holds the connections of one simulated broker or operator, one to each server. Used by one thread at a time. */
final class Connections implements AutoCloseable {
    private static final int SYSTEM_BUSY = 2;
    private static final int ATTEMPTS = 3;

    private final Map<HostPort, BrokerSocket> open = new HashMap<>();

    /** Sends a request, and repeats it if a stall of the machine has made the server busy. */
    Answer ask(HostPort server, Ask ask) throws IOException, InterruptedException {
        if (!open.containsKey(server)) {
            open.put(server, BrokerSocket.connect(server));
        }
        Answer answer = open.get(server).ask(ask);
        for (int attempt = 1; attempt < ATTEMPTS && answer.code() == SYSTEM_BUSY; attempt++) {
            answer = open.get(server).ask(ask);
        }
        return answer;
    }

    /** Sends a request that must succeed. */
    Answer require(HostPort server, Ask ask) throws IOException, InterruptedException {
        Answer answer = ask(server, ask);
        if (!answer.isSuccess()) {
            throw new IllegalStateException(server + " answered " + answer + " to " + ask);
        }
        return answer;
    }

    /** Closes one connection. The next request to that server opens another. */
    void disconnect(HostPort server) {
        BrokerSocket socket = open.remove(server);
        if (socket != null) {
            socket.close();
        }
    }

    @Override
    public void close() {
        open.values().forEach(BrokerSocket::close);
        open.clear();
    }
}

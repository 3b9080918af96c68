package io.github.raftns.e2e.applications;

/** Lists the clients of the comparison. */
enum Client {
    V4_7_1("4.7.1"),
    V4_9_7("4.9.7"),
    V5_5_1("5.5.1"),
    /** The gRPC client, behind one proxy for each side. */
    GRPC("grpc");

    private final String label;

    Client(String label) {
        this.label = label;
    }

    /** Returns whether, by default, it closes a connection on which a request has timed out. For gRPC, the proxy does. */
    boolean closesAfterTimeout() {
        return this != V4_7_1;
    }

    /** Returns the release of a remoting client, or {@code grpc}. */
    String label() {
        return label;
    }
}

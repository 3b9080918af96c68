package io.github.raftns.agent.stock;

/** Says why the agent cannot work with the RocketMQ client that it found. Nothing in that client has been changed. */
public final class UnsupportedClientException extends Exception {
    UnsupportedClientException(String reason) {
        super(reason);
    }
}

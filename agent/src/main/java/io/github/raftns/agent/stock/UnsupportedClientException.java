package io.github.raftns.agent.stock;

/** Says why the agent, or one of its parts, cannot work with the RocketMQ that it found. Nothing has been changed. */
public final class UnsupportedClientException extends RuntimeException {
    UnsupportedClientException(String reason) {
        super(reason);
    }
}

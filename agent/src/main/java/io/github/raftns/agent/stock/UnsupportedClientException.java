package io.github.raftns.agent.stock;

/** Says why the agent cannot work with the RocketMQ client that it found. Nothing in that client has been changed. */
public final class UnsupportedClientException extends Exception {
    UnsupportedClientException(String reason) {
        super(reason);
    }

    /** @param part is "client" or "proxy" */
    static UnsupportedClientException differs(String part, ReflectiveOperationException missing) {
        return new UnsupportedClientException("the RocketMQ " + part + " differs from Apache's releases (" + missing
                + "); check that all RocketMQ jars are of one release");
    }
}

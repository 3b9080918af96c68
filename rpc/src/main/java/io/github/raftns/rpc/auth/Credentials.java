package io.github.raftns.rpc.auth;

/** Holds an access key and its secret, which RocketMQ calls {@code accessKey} and {@code secretKey}. */
public record Credentials(String accessKey, String secret) {
    /** @throws IllegalArgumentException when either is blank */
    public Credentials {
        if (accessKey.isBlank() || secret.isBlank()) {
            throw new IllegalArgumentException("the access key or its secret is blank; both are needed");
        }
    }

    /** Leaves the secret out. */
    @Override
    public String toString() {
        return "key " + accessKey;
    }
}

package io.github.raftns.rpc.model;

/** Holds the address that a broker reports, usually {@code ip:port}, as text that is never resolved here. */
public record BrokerAddress(String value) implements Comparable<BrokerAddress> {
    /** @throws IllegalArgumentException when the text is blank or longer than {@link Names#LENGTH_MAX} characters */
    public BrokerAddress {
        Names.check("brokerAddr", value);
    }

    /**
     * Returns its host and port. As in RocketMQ, the last colon parts them, so an IPv6 address needs no brackets.
     *
     * @throws IllegalArgumentException when it has no host or no valid port
     */
    public HostPort hostPort() {
        return HostPort.split(value, false);
    }

    @Override
    public int compareTo(BrokerAddress other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}

package io.github.raftns.cli.command;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.rpc.model.HostPort;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds one entry of {@code --address}: a node, or a DNS name or URL that lists the nodes.
 *
 * @param text the entry in the form that the native client reads
 * @param node empty when the nodes must be looked up
 */
record AddressArgument(String text, Optional<HostPort> node) {
    AddressArgument {
        Objects.requireNonNull(text, "text");
        Objects.requireNonNull(node, "node");
    }

    /** @throws IllegalArgumentException when the text is neither a node's address nor a valid URL */
    static AddressArgument parse(String text) {
        return text.contains("://")
                ? new AddressArgument(ClientOptions.of(text).addresses(), Optional.empty())
                : new AddressArgument(text, Optional.of(HostPort.parseNameServer(text)));
    }
}

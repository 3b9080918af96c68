package io.github.raftns.client.cli;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ListText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds one entry of {@code --address}: a node, or a DNS name or URL that lists the nodes.
 *
 * @param text as the native client reads it
 * @param node empty when the nodes must be looked up
 */
record AddressArgument(String text, Optional<HostPort> node) {
    /** Holds the entries of one {@code --address} option, or of {@code NAMESRV_ADDR}. */
    record Entries(List<AddressArgument> all) {
        /** @throws IllegalArgumentException when an entry is wrong, or there is none */
        static Entries parse(String text) {
            List<AddressArgument> all =
                    ListText.items(text).stream().map(AddressArgument::parse).toList();
            if (all.isEmpty()) {
                throw new IllegalArgumentException("no address in '" + text + "'");
            }
            return new Entries(all);
        }
    }

    AddressArgument {
        Objects.requireNonNull(text, "text");
        Objects.requireNonNull(node, "node");
    }

    /** @throws IllegalArgumentException when it is neither */
    static AddressArgument parse(String text) {
        return text.contains("://")
                ? new AddressArgument(ClientOptions.of(text).addresses(), Optional.empty())
                : new AddressArgument(text, Optional.of(HostPort.parseNameServer(text)));
    }
}

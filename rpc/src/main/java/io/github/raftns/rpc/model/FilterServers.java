package io.github.raftns.rpc.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Holds the filter servers that a registration reports.
 *
 * @param said false if the list is not reported, as with JSON null, which keeps the known servers. A reported empty
 *     list removes them
 * @param addresses unmodifiable, in the broker's order; empty if the list is not reported
 */
public record FilterServers(boolean said, List<String> addresses) {
    public static final FilterServers UNSAID = new FilterServers(false, List.of());

    public FilterServers {
        addresses = Collections.unmodifiableList(new ArrayList<>(addresses));
        for (String address : addresses) {
            if (address == null) {
                throw new IllegalArgumentException("filter server is null");
            }
            Names.checkText("filterServer", address);
        }
        if (!said && !addresses.isEmpty()) {
            throw new IllegalArgumentException("filter servers are listed, but marked as not reported");
        }
    }

    public static FilterServers of(List<String> addresses) {
        return new FilterServers(true, addresses);
    }
}

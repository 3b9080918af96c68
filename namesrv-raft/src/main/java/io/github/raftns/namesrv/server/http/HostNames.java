package io.github.raftns.namesrv.server.http;

import io.netty.util.NetUtil;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Tells whether the {@code Host} of a request is a name that only this cluster can have. A web page can point any name
 * of its own at a node, and so read the console through a browser in the node's network.
 */
final class HostNames {
    private HostNames() {}

    /** Returns the name without its port, unless it is an IP address, {@code localhost} or among the given names. */
    static Optional<String> foreign(String header, List<String> known) {
        String name = normal(header.replaceFirst(":[0-9]*$", ""));
        boolean isOurs = name.isEmpty() // no browser leaves the header out
                || name.equals("localhost")
                || NetUtil.isValidIpV4Address(name)
                || NetUtil.isValidIpV6Address(name)
                || known.stream().map(HostNames::normal).anyMatch(name::equals);
        return isOurs ? Optional.empty() : Optional.of(name);
    }

    private static String normal(String name) {
        return name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }
}

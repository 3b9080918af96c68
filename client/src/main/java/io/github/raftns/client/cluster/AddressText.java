package io.github.raftns.client.cluster;

import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.rpc.client.HostResolver;
import io.github.raftns.rpc.client.WebClient;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ListText;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Parses the text that says where the cluster is into an {@link AddressSource}.
 *
 * <pre>
 * host:port;host:port     some nodes; commas and spaces do as well
 * dns:///name:port        every address of the name is a node, as with a headless service
 * http://host:port/path   the first line of the page is a list like the first one; nodes serve it at /rocketmq/nsaddr
 * </pre>
 *
 * <p>The port of a node defaults to 9876, except on a page, where the words of an error message would pass for hosts.
 */
public final class AddressText {
    private static final String DNS = "dns:";
    private static final String DNS_NAME = "dns:///";
    private static final String HTTP = "http://";
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration DNS_TIMEOUT = Duration.ofSeconds(2);

    private AddressText() {}

    /** @throws IllegalArgumentException if the text has none of the accepted forms */
    public static void check(String text) {
        read(text);
    }

    /**
     * Parses the text without looking anything up. The source uses the resolver and the web client, but closes neither.
     *
     * @throws IllegalArgumentException if the text has none of the accepted forms
     */
    public static AddressSource source(String text, HostResolver resolver, WebClient web) {
        return read(text).apply(resolver, web);
    }

    private static BiFunction<HostResolver, WebClient, AddressSource> read(String text) {
        String trimmed = text.strip();
        if (trimmed.startsWith(DNS)) {
            HostPort name = dnsName(trimmed);
            return (resolver, web) -> dns(name, resolver);
        }
        if (trimmed.contains("://")) {
            URI page = page(trimmed);
            return (resolver, web) -> () -> web.fetch(page, PAGE_TIMEOUT).thenApply(AddressText::firstLine);
        }
        List<HostPort> nodes = list(trimmed, HostPort::parseNameServer);
        return (resolver, web) -> AddressSource.fixed(nodes);
    }

    private static HostPort dnsName(String text) {
        if (!text.startsWith(DNS_NAME)) {
            throw new IllegalArgumentException("'" + text + "' is not dns:///name:port; no server can be named");
        }
        return HostPort.parseNameServer(text.substring(DNS_NAME.length()));
    }

    private static AddressSource dns(HostPort name, HostResolver resolver) {
        return () -> resolver.resolve(name.host(), DNS_TIMEOUT)
                .thenApply(found -> found.stream()
                        .map(address -> new HostPort(address.getHostAddress(), name.port()))
                        .toList());
    }

    private static URI page(String text) {
        URI page = URI.create(text);
        if (!text.startsWith(HTTP) || page.getHost() == null) {
            throw new IllegalArgumentException(
                    "'" + text + "' is none of host:port;host:port, dns:///name:port and http://host:port/path");
        }
        return page;
    }

    private static List<HostPort> firstLine(String page) {
        return list(page.strip().lines().findFirst().orElse(""), HostPort::parse);
    }

    private static List<HostPort> list(String text, Function<String, HostPort> form) {
        List<HostPort> addresses =
                ListText.items(text).stream().map(form).distinct().toList();
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("no address in '" + text + "'");
        }
        return addresses;
    }
}

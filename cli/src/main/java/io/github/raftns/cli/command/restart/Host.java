package io.github.raftns.cli.command.restart;

import io.github.raftns.cli.node.InFlight;
import io.github.raftns.rpc.model.BrokerAddress;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the nodes and brokers on the host that an operator has named, although they may be known by other names and
 * addresses. In doubt a server counts as being on it, since that can only turn a yes into a no.
 */
final class Host {
    private static final Pattern IN_BRACKETS = Pattern.compile("\\[(.+)](:\\d+)?");
    private static final Pattern WITH_PORT = Pattern.compile("([^:]+):\\d+");

    /**
     * Holds the addresses of a node or a broker, each as {@code host:port}. Any but the first may be empty.
     *
     * @param second one that it replicates at, which shows that two addresses are of one host
     * @param outer one that leads to it, but may belong to a gateway
     */
    record Server(String address, String second, String outer) {}

    private final List<Server> servers;

    /** For each name, the name itself and its IP addresses. */
    private final Map<String, Set<String>> spellings = new HashMap<>();

    private final Set<String> unresolved = new HashSet<>();
    private final Set<String> own = new HashSet<>();
    private final List<String> unknown;

    static Host find(List<String> typed, List<Server> servers) {
        return new Host(typed, servers, Host::resolve, addressesOfThisMachine());
    }

    /**
     * @param resolver returns the IP addresses of a name or a literal, or none
     * @param local the addresses of the machine that runs this command
     */
    Host(List<String> typed, List<Server> servers, Function<String, Set<String>> resolver, Set<String> local) {
        this.servers = servers;
        List<String> names = Stream.concat(
                        typed.stream().map(Host::nameOfTyped),
                        servers.stream()
                                .flatMap(server -> Stream.of(server.address(), server.second(), server.outer()))
                                .map(Host::nameOf))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        List<Set<String>> addresses = InFlight.all(names, resolver);
        for (int i = 0; i < names.size(); i++) {
            Set<String> all = new HashSet<>(addresses.get(i));
            if (all.isEmpty()) {
                unresolved.add(names.get(i));
            }
            all.add(names.get(i));
            spellings.put(names.get(i), all);
        }
        unknown = typed.stream().filter(name -> !add(nameOfTyped(name), local)).toList();
    }

    /** Adds all spellings of one typed name, and returns whether any server is there. */
    private boolean add(String typed, Set<String> local) {
        Set<String> direct = new HashSet<>(spellings.get(typed));
        if (!Collections.disjoint(direct, local)) {
            direct.addAll(local);
        }
        if (unresolved.contains(typed)) {
            spellings.keySet().stream()
                    .filter(name -> name.startsWith(typed + ".") && !typed.matches("[\\d.]+"))
                    .forEach(qualified -> direct.addAll(spellings.get(qualified)));
        }
        Set<String> all = new HashSet<>(direct);
        servers.stream()
                .filter(server -> isIn(direct, server.outer()))
                .forEach(server -> all.addAll(spellingsOf(server.address())));
        for (Server server : withOwnSecondHost()) {
            if (isIn(all, server.address()) || isIn(all, server.second())) {
                all.addAll(spellingsOf(server.address()));
                all.addAll(spellingsOf(server.second()));
            }
        }
        own.addAll(all);
        return servers.stream().anyMatch(server -> isIn(all, server.address()));
    }

    /** Leaves out a second address that several hosts report, as they do that of Docker's bridge. */
    private List<Server> withOwnSecondHost() {
        return servers.stream().collect(Collectors.groupingBy(server -> nameOf(server.second()))).values().stream()
                .filter(sharing -> sharing.stream()
                        .allMatch(server -> isIn(spellingsOf(sharing.getFirst().address()), server.address())))
                .flatMap(Collection::stream)
                .toList();
    }

    /** Returns whether the server with this address is on the host. */
    boolean has(String address) {
        return isIn(own, address);
    }

    /** Returns whether nothing is known about where the server with this address is. */
    boolean cannotPlace(String address) {
        return unresolved.contains(nameOf(address));
    }

    /** Returns the typed names at which no server is known. */
    List<String> unknownNames() {
        return unknown;
    }

    /** Returns the hosts of all servers, sorted. */
    List<String> knownNames() {
        return servers.stream()
                .map(server -> nameOf(server.address()))
                .distinct()
                .sorted()
                .toList();
    }

    private boolean isIn(Set<String> names, String address) {
        return !Collections.disjoint(names, spellingsOf(address));
    }

    private Set<String> spellingsOf(String address) {
        return spellings.getOrDefault(nameOf(address), Set.of());
    }

    /** An operator may paste an address with its port. An IPv6 address then needs its brackets. */
    static String nameOfTyped(String typed) {
        return normalized(Stream.of(IN_BRACKETS, WITH_PORT)
                .map(form -> form.matcher(typed.strip()))
                .filter(Matcher::matches)
                .map(form -> form.group(1))
                .findFirst()
                .orElse(typed));
    }

    private static String nameOf(String address) {
        try {
            return normalized(new BrokerAddress(address).hostPort().host());
        } catch (IllegalArgumentException notAnAddress) {
            return address; // a broker may register any text
        }
    }

    private static String normalized(String name) {
        return name.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }

    private static Set<String> resolve(String name) {
        try {
            return texts(Stream.of(InetAddress.getAllByName(name)));
        } catch (UnknownHostException unknownName) {
            return Set.of();
        }
    }

    /** Includes that of the machine's own name, which Debian gives a loopback address that no interface has. */
    private static Set<String> addressesOfThisMachine() {
        Set<String> addresses = new HashSet<>();
        try {
            addresses.addAll(texts(NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)));
            addresses.addAll(texts(Stream.of(InetAddress.getLocalHost())));
            return addresses;
        } catch (SocketException | UnknownHostException noMore) {
            return addresses;
        }
    }

    private static Set<String> texts(Stream<InetAddress> addresses) {
        return addresses
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .collect(Collectors.toSet());
    }
}

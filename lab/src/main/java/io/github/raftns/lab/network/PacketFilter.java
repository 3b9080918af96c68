package io.github.raftns.lab.network;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Silently drops packets that some hosts of a {@link LabNetwork} send to others, until it is removed. The other direction
 * stays open. The rules are nftables tables in the receivers' namespaces, so they end with those.
 */
public final class PacketFilter {
    private static final AtomicInteger TABLES = new AtomicInteger();

    private final String table = "ip filter" + TABLES.incrementAndGet();
    private final List<LabNetwork.Host> receivers;

    private PacketFilter(List<LabNetwork.Host> receivers) {
        this.receivers = List.copyOf(receivers);
    }

    /** Drops every packet, as a one-way partition does. */
    public static PacketFilter dropAll(List<LabNetwork.Host> senders, List<LabNetwork.Host> receivers)
            throws InterruptedException {
        return new PacketFilter(receivers).drop(senders, "");
    }

    /** Drops every packet between two sets of hosts, in both directions. */
    public static PacketFilter dropBetween(List<LabNetwork.Host> some, List<LabNetwork.Host> others)
            throws InterruptedException {
        List<LabNetwork.Host> all =
                Stream.concat(some.stream(), others.stream()).toList();
        return new PacketFilter(all)
                .drop(some, "ip daddr " + addressesOf(others))
                .drop(others, "ip daddr " + addressesOf(some));
    }

    /** Drops the packets of over 1,400 bytes, as a tunnel with a wrong MTU does. */
    public static PacketFilter dropLarge(List<LabNetwork.Host> senders, List<LabNetwork.Host> receivers)
            throws InterruptedException {
        return new PacketFilter(receivers).drop(senders, "ip length > 1400");
    }

    /** Keeps the senders from opening connections, as a firewall does. They can still reply on those of the receivers. */
    public static PacketFilter dropDials(List<LabNetwork.Host> senders, List<LabNetwork.Host> receivers)
            throws InterruptedException {
        return new PacketFilter(receivers).drop(senders, "tcp flags & (syn | ack) == syn");
    }

    /** Drops the packets of the receiver's present connections, as when a virtual address moves from a lost host. */
    public static PacketFilter dropPresentConnections(List<LabNetwork.Host> senders, LabNetwork.Host receiver)
            throws InterruptedException {
        String ports = receiver.run("ss", "--no-header", "--numeric", "--tcp", "state", "established")
                .lines()
                .map(line -> line.replaceAll(".*:(\\d+) .*:(\\d+) *", "$1 . $2"))
                .distinct()
                .collect(Collectors.joining(", "));
        return new PacketFilter(List.of(receiver)).drop(senders, "tcp dport . tcp sport { " + ports + " }");
    }

    private PacketFilter drop(List<LabNetwork.Host> senders, String condition) throws InterruptedException {
        runAtReceivers("add table %s { chain input { type filter hook input priority 0; ip saddr %s %s drop; }; }"
                .formatted(table, addressesOf(senders), condition));
        return this;
    }

    private static String addressesOf(List<LabNetwork.Host> hosts) {
        return hosts.stream().map(LabNetwork.Host::address).collect(Collectors.joining(", ", "{ ", " }"));
    }

    public void remove() throws InterruptedException {
        runAtReceivers("delete table " + table);
    }

    private void runAtReceivers(String command) throws InterruptedException {
        for (LabNetwork.Host receiver : receivers) {
            receiver.run("nft", command);
        }
    }
}

package io.github.raftns.lab.network;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.ResourceHolder;
import io.github.raftns.lab.process.TestJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives processes hosts of their own, as network namespaces on one bridge to which this machine is attached too. A host
 * that is cut off keeps its link: what it sends and what is sent to it is silently dropped; nothing is reset or
 * refused. All of it is gone when the processes that hold the namespaces are, however this JVM dies. Needs root; owned
 * by the test thread.
 */
public final class LabNetwork implements AutoCloseable {
    private static final String BRIDGE = "br0";

    /** The number of a hardware address that no host has. */
    private static final int NOBODY = 255;

    private static final Duration WIRE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration FORMER_TIMEOUT = Duration.ofSeconds(30);

    private final String prefix;
    private final String own;
    private final ResourceHolder bridge;
    private final Lab lab;
    private final List<Host> hosts = new ArrayList<>();

    private LabNetwork(Lab lab, String prefix, String own, ResourceHolder bridge) {
        this.lab = lab;
        this.prefix = prefix;
        this.own = own;
        this.bridge = bridge;
    }

    /** @throws IllegalStateException where namespaces are not permitted, with the reason */
    public static LabNetwork open(Lab lab) throws InterruptedException {
        // 198.18.0.0/15 is set aside for such tests (RFC 2544)
        String prefix = "198.18." + lab.number() + ".";
        String own = "rtl" + lab.number();
        // another lab may have had the number until just now, and the kernel takes networks away a moment later
        await("the end of a former " + own)
                .atMost(FORMER_TIMEOUT)
                .until(() -> Files.notExists(Path.of("/sys/class/net", own)));
        ResourceHolder bridge = ResourceHolder.begin(
                List.of("unshare", "-n"),
                "ip link add " + BRIDGE + " type bridge && ip link set " + BRIDGE + " up",
                ":",
                List.of());
        LabNetwork network = new LabNetwork(lab, prefix, own, bridge);
        boolean made = false;
        try {
            String pid = Long.toString(bridge.pid());
            Command.run("ip", "link", "add", own, "type", "veth", "peer", "name", "uplink", "netns", pid);
            Command.run("ip", "addr", "add", prefix + "1/24", "dev", own);
            Command.run("ip", "link", "set", own, "address", mac(1), "up");
            network.onSwitch("ip", "link", "set", "uplink", "master", BRIDGE, "up");
            made = true;
            return network;
        } finally {
            if (!made) {
                bridge.close();
            }
        }
    }

    /** This machine, as the hosts see it. */
    public String ownAddress() {
        return prefix + "1";
    }

    /** What all addresses begin with. */
    public String prefix() {
        return prefix;
    }

    /** Gives this machine more addresses, from that last number on. */
    public void addOwnAddresses(int first, int count) throws InterruptedException {
        for (int number = first; number < first + count; number++) {
            Command.run("ip", "addr", "add", prefix + number + "/24", "dev", own);
        }
    }

    /** A machine that is neither cut off nor slow. */
    public Host host() throws InterruptedException {
        int number = hosts.size() + 2;
        ResourceHolder namespace = ResourceHolder.begin(List.of("unshare", "-n"), "ip link set lo up", ":", List.of());
        Host host = new Host(namespace, number, prefix + number);
        hosts.add(host);
        String pid = Long.toString(namespace.pid());
        onSwitch("ip", "link", "add", host.port, "type", "veth", "peer", "name", "eth0", "netns", pid);
        host.run("ip", "addr", "add", host.address + "/24", "dev", "eth0");
        host.run("ip", "link", "set", "eth0", "address", mac(number), "up");
        onSwitch("ip", "link", "set", host.port, "master", BRIDGE, "up");
        host.run(neighbour(prefix + "1", 1, "eth0"));
        Command.run(neighbour(host.address, number, own));
        return host;
    }

    /**
     * Returns hosts of which each two have a link of this quality, as distant sites do. This machine still reaches all
     * of them at once. Their links bypass the bridge, so only a {@link PacketFilter} cuts them.
     */
    public List<Host> sites(int count, LinkQuality quality) throws InterruptedException {
        List<Host> sites = new ArrayList<>();
        while (sites.size() < count) {
            Host site = host();
            for (Host other : sites) {
                link(site, other, quality);
            }
            sites.add(site);
        }
        return sites;
    }

    private void link(Host one, Host other, LinkQuality quality) throws InterruptedException {
        startRelay(one.deviceTo(other), other.deviceTo(one), quality);
        one.routeThroughDeviceTo(other);
        other.routeThroughDeviceTo(one);
    }

    /** The relay creates the tap devices on the switch, unless they exist. */
    private ChildProcess startRelay(String device, String otherDevice, LinkQuality quality)
            throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(device, otherDevice));
        arguments.addAll(quality.toArguments());
        JavaProgram program = new JavaProgram(
                enter(bridge), TestJvm.classPath(), List.of("-Xmx64m"), LinkRelay.class.getName(), arguments);
        ChildProcess relay = lab.start("link-" + device, lab.directory("links"), program, Map.of());
        relay.awaitLine("a link", "READY"::equals, WIRE_TIMEOUT);
        return relay;
    }

    /**
     * Known for good, as if there were a router in between: else a host that was cut off is looked for by ARP, once a
     * second, and it is the lab's kernel that keeps it away.
     */
    private static String[] neighbour(String address, int number, String device) {
        return new String[] {"ip", "neigh", "replace", address, "lladdr", mac(number), "dev", device, "nud", "permanent"
        };
    }

    /** Locally administered. */
    private static String mac(int number) {
        return String.format("02:00:00:00:00:%02x", number);
    }

    private void onSwitch(String... words) throws InterruptedException {
        runIn(bridge, words);
    }

    private static String runIn(ResourceHolder namespace, String... words) throws InterruptedException {
        List<String> all = new ArrayList<>(enter(namespace));
        all.addAll(List.of(words));
        return Command.run(all);
    }

    private static List<String> enter(ResourceHolder namespace) {
        return List.of("nsenter", "-t", Long.toString(namespace.pid()), "-n");
    }

    @Override
    public void close() {
        for (Host host : hosts) {
            host.namespace.close();
        }
        bridge.close();
    }

    /** One machine of the lab's network. */
    public final class Host {
        private final ResourceHolder namespace;
        private final int number;
        private final String port;
        private final String address;
        private Optional<ChildProcess> slowWire = Optional.empty();

        private Host(ResourceHolder namespace, int number, String address) {
            this.namespace = namespace;
            this.number = number;
            this.port = "port" + number;
            this.address = address;
        }

        public String address() {
            return address;
        }

        /** Runs a program on it. */
        public List<String> wrapper() {
            return enter(namespace);
        }

        /** Nothing reaches it and nothing comes from it. */
        public void cut() throws InterruptedException {
            onSwitch("ip", "link", "set", port, "nomaster");
        }

        /** Loses what it sends to one of the {@linkplain #addOwnAddresses added addresses}, or stops doing so. */
        public void dropPacketsToOwnAddress(int added, boolean drop) throws InterruptedException {
            run(neighbour(prefix + added, drop ? NOBODY : 1, "eth0"));
        }

        public void heal() throws InterruptedException {
            onSwitch("ip", "link", "set", port, "master", BRIDGE);
        }

        /**
         * All it sends and all that is sent to it takes so much longer, until {@link #quicken()}. It gets a switch of
         * its own, which a {@link LinkRelay} joins to that of the others.
         *
         * @param delay for each way; a round trip takes twice as long
         */
        public void slow(Duration delay) throws InterruptedException {
            onSwitch("ip", "link", "add", "aside" + number, "type", "bridge");
            onSwitch("ip", "link", "set", "aside" + number, "up");
            onSwitch("ip", "tuntap", "add", "dev", "near" + number, "mode", "tap");
            onSwitch("ip", "tuntap", "add", "dev", "far" + number, "mode", "tap");
            onSwitch("ip", "link", "set", "near" + number, "master", BRIDGE, "up");
            onSwitch("ip", "link", "set", "far" + number, "master", "aside" + number, "up");
            slowWire = Optional.of(
                    startRelay("near" + number, "far" + number, LinkQuality.ofRoundTrip(delay.multipliedBy(2))));
            onSwitch("ip", "link", "set", port, "master", "aside" + number);
        }

        /** Ends {@link #slow}; what is still in flight is lost. */
        public void quicken() throws InterruptedException {
            onSwitch("ip", "link", "set", port, "master", BRIDGE);
            slowWire.orElseThrow().kill();
            slowWire = Optional.empty();
            for (String device : List.of("near", "far", "aside")) {
                onSwitch("ip", "link", "del", device + number);
            }
        }

        private String deviceTo(Host other) {
            return "link" + number + "-" + other.number;
        }

        private void routeThroughDeviceTo(Host other) throws InterruptedException {
            String device = deviceTo(other);
            onSwitch("ip", "link", "set", device, "netns", Long.toString(namespace.pid()));
            run("ip", "link", "set", device, "address", mac(number), "txqueuelen", "20000", "up");
            run("ip", "route", "add", other.address, "dev", device, "src", address);
            run(neighbour(other.address, other.number, device));
        }

        String run(String... words) throws InterruptedException {
            return runIn(namespace, words);
        }
    }
}

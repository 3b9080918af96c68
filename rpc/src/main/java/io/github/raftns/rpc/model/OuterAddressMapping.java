package io.github.raftns.rpc.model;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Maps a broker name and its registered address to the address that clients of the outer port get. It is stored as a
 * key-value item. No host name is ever resolved.
 *
 * <p>The key has no broker id, because ids change at a failover. It has the name, because containers can exchange their
 * addresses, and a consumer would then apply the offsets of one broker to another.
 */
public record OuterAddressMapping(BrokerName broker, BrokerAddress registered, HostPort outer) {
    public static final KvNamespace NAMESPACE = new KvNamespace("raftns-outer-addresses");

    /** The cluster setting which says that no outer client uses the VIP channel. */
    public static final String WITHOUT_VIP_CHANNEL = "raft.outerWithoutVipChannel";

    /** A client with the VIP channel dials the port of a route minus this. */
    private static final int VIP_PORT_OFFSET = 2;

    private static final int HOST_LENGTH_MAX = 253;
    private static final Pattern REGISTERED = Pattern.compile("[^\\s@/]+:\\d{1,5}");
    private static final Pattern HOST_NAME = Pattern.compile("(?![\\d.]+$)\\w[\\w-]*(\\.\\w[\\w-]*)*\\.?");
    private static final String IPV4_NUMBER = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(IPV4_NUMBER + "(\\." + IPV4_NUMBER + "){3}");
    private static final Pattern IPV6 = Pattern.compile("\\p{XDigit}*:[\\p{XDigit}:.]+");
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "0:0:0:0:0:0:0:0");

    /** Holds the unchecked parts of a stored key. A malformed one may have an empty registered address. */
    public record Key(String broker, String registered) {
        public static Key split(String key) {
            int at = key.lastIndexOf('@');
            return at < 0 ? new Key(key, "") : new Key(key.substring(0, at), key.substring(at + 1));
        }
    }

    /** @throws IllegalArgumentException if an address is malformed */
    public OuterAddressMapping {
        if (!REGISTERED.matcher(registered.value()).matches()) {
            throw new IllegalArgumentException("the registered address '" + registered
                    + "' is not host:port; write it as 'ns address list' shows it");
        }
        Names.checkText("the broker name with its registered address", key(broker, registered));
        if (WILDCARDS.contains(canonicalHost(outer.host()).orElseThrow(() -> malformed(outer.toString(), null)))) {
            throw new IllegalArgumentException(
                    "no client can dial the outer address " + outer + "; give a name or an address of that host");
        }
    }

    /** @throws IllegalArgumentException with the text at fault and its expected form */
    public static OuterAddressMapping parse(String broker, String registered, String outer) {
        HostPort address;
        try {
            address = HostPort.parse(outer);
        } catch (IllegalArgumentException wrong) {
            throw malformed(outer, wrong);
        }
        return new OuterAddressMapping(new BrokerName(broker), new BrokerAddress(registered), address);
    }

    /** @throws IllegalArgumentException if the stored mapping is malformed, since any tool can write one */
    public static OuterAddressMapping parseStored(String key, String value) {
        Key parts = Key.split(key);
        if (parts.registered().isEmpty()) {
            throw new IllegalArgumentException("the key is not NAME@host:port");
        }
        return parse(parts.broker(), parts.registered(), value);
    }

    public static String key(BrokerName broker, BrokerAddress registered) {
        return broker + "@" + registered;
    }

    public String key() {
        return key(broker, registered);
    }

    /** Returns the outer address, and then that of its VIP channel. Other spellings of them give equal texts. */
    public List<String> takenAddresses() {
        return takenAddresses(outer);
    }

    /** Returns the same for a broker that outer clients dial at its registered address. */
    public static List<String> takenAddresses(BrokerAddress registered) {
        try {
            return takenAddresses(registered.hostPort());
        } catch (IllegalArgumentException cannotBeDialled) {
            return List.of();
        }
    }

    /** Returns whether its outer address is this one, however each is spelt. */
    public boolean leadsTo(HostPort address) {
        return takenAddresses().equals(takenAddresses(address));
    }

    /** Says how its outer address clashes with that of another mapping. */
    public String describeClash(OuterAddressMapping other) {
        String owner = "the outer address of " + other.broker + " at " + other.registered;
        return outer.port() == other.outer.port()
                ? outer + " is also " + owner
                : outer + " is 2 ports from " + other.outer + ", " + owner
                        + ", and clients with the VIP channel dial a port minus 2";
    }

    private static List<String> takenAddresses(HostPort address) {
        String canonical = canonicalHost(address.host()).orElse(address.host());
        return List.of(canonical + ":" + address.port(), canonical + ":" + (address.port() - VIP_PORT_OFFSET));
    }

    /** Returns empty if the text is neither a host name nor an IP address. */
    private static Optional<String> canonicalHost(String host) {
        if (host.length() > HOST_LENGTH_MAX) {
            return Optional.empty();
        }
        if (HOST_NAME.matcher(host).matches() || IPV4.matcher(host).matches()) {
            String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
            return Optional.of(name.equals("localhost") ? "127.0.0.1" : name);
        }
        try {
            // Java asks no name service for a text in brackets.
            return IPV6.matcher(host).matches()
                    ? Optional.of(InetAddress.getByName("[" + host + "]").getHostAddress())
                    : Optional.empty();
        } catch (UnknownHostException notIpv6) {
            return Optional.empty();
        }
    }

    private static IllegalArgumentException malformed(String outer, Throwable cause) {
        return new IllegalArgumentException(
                "the outer address '" + Printable.excerpt(outer)
                        + "' is malformed; write a host and a port of 1 to 65535, such as mq.example.com:30911 or [2001:db8::5]:30911",
                cause);
    }
}

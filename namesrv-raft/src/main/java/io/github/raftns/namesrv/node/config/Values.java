package io.github.raftns.namesrv.node.config;

import io.github.raftns.namesrv.broker.provisional.WithoutQuorum;
import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.DurationText;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ListText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;

/**
 * Parses the values of the configuration file, and describes their forms for error messages. Every parser throws
 * {@link IllegalArgumentException} for an invalid text.
 */
final class Values {
    static final String PORT = "a port number, 1 to 65535";
    static final String OPTIONAL_PORT = "a port number, 1 to 65535, or 0 for none";
    static final String DURATION = "a duration: a number and ms, s, m, h or d, like 500ms or 10s, up to 365d";
    static final String ELECTION_TIMEOUT = "a duration from 50ms to 1m";
    static final String SIZE = "a size in bytes, with an optional k, m or g, like 64m, from 64k to 1g";
    static final String FRAME_SIZE = "a size in bytes, with an optional k, m or g, like 16m, from 64k to 351m";
    static final String SPACE = "a size in bytes, with an optional k, m or g, like 256m, from 0 to 1000000g";
    static final String FLAG = "true or false";
    static final String WHOLE_NUMBER = "a whole number";
    static final String TEXT = "text of one line";
    static final String MEMBERS = "id=host:remotingPort:raftPort, separated by commas, an odd number of nodes";

    /** A year is longer than any useful wait, and short enough not to overflow in any time unit that a node uses. */
    static final Duration DURATION_MAX = Duration.ofDays(365);

    /** A frame starts with its length, and at 352 MiB its first byte would be that of a TLS handshake. */
    static final int FRAME_BYTES_MAX = (22 << 24) - 1;

    private static final int SIZE_LEAST = 64 << 10;

    private Values() {}

    /** Returns the text unchanged, or throws if it has a control character other than a tab. */
    static String printable(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i)) && text.charAt(i) != '\t') {
                throw new IllegalArgumentException("a control character");
            }
        }
        return text;
    }

    static boolean flag(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException(text);
        };
    }

    static int between(int least, int most, String text) {
        int number = Integer.parseInt(text);
        if (number < least || number > most) {
            throw new IllegalArgumentException(text);
        }
        return number;
    }

    /** An IPv6 address may stand in brackets, as in {@code raft.peers}. */
    static String address(String text) {
        if (text.matches("(\\[.*]|[^:]*):[0-9]*")) {
            throw new IllegalArgumentException(text + " has a port");
        }
        return text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text;
    }

    static int port(String text) {
        int port = optionalPort(text);
        if (port == 0) {
            throw new IllegalArgumentException(text);
        }
        return port;
    }

    static int optionalPort(String text) {
        int port = Integer.parseInt(text);
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException(text);
        }
        return port;
    }

    static Duration duration(String text) {
        return DurationText.parse(text.toLowerCase(Locale.ROOT), DURATION_MAX)
                .orElseThrow(() -> new IllegalArgumentException(text));
    }

    static Duration positiveDuration(String text) {
        Duration duration = duration(text);
        if (duration.isZero()) {
            throw new IllegalArgumentException(text);
        }
        return duration;
    }

    /**
     * The interval must be long enough for a member to dial a broker during a liveness query, and short enough for an
     * expired lease to be noticed within two seconds.
     */
    static Duration reportInterval(String text) {
        return within(Duration.ofMillis(400), Duration.ofMillis(600), text);
    }

    /** Raft heartbeats are sent ten times per timeout, and each needs a few milliseconds. */
    static Duration electionTimeout(String text) {
        return within(Duration.ofMillis(50), Duration.ofMinutes(1), text);
    }

    /** JRaft counts the interval in whole seconds, and converts it to milliseconds that must fit an {@code int}. */
    static Duration snapshotInterval(String text) {
        return within(Duration.ofSeconds(1), Duration.ofHours(24), text);
    }

    private static Duration within(Duration least, Duration most, String text) {
        Duration duration = duration(text);
        if (duration.compareTo(least) < 0 || duration.compareTo(most) > 0) {
            throw new IllegalArgumentException(text);
        }
        return duration;
    }

    static Duration seconds(String text) {
        return positiveDuration(Integer.parseInt(text) + "s");
    }

    static int size(String text) {
        long bytes = bytes(text);
        if (bytes < SIZE_LEAST || bytes > 1L << 30) {
            throw new IllegalArgumentException(text);
        }
        return Math.toIntExact(bytes);
    }

    /** Parses an amount of disk space. */
    static long space(String text) {
        long bytes = bytes(text);
        if (bytes < 0 || bytes > 1_000_000L << 30) {
            throw new IllegalArgumentException(text);
        }
        return bytes;
    }

    private static long bytes(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        long unit = switch (lower.isEmpty() ? ' ' : lower.charAt(lower.length() - 1)) {
            case 'k' -> 1L << 10;
            case 'm' -> 1L << 20;
            case 'g' -> 1L << 30;
            default -> 1;
        };
        long amount = Long.parseLong(unit == 1 ? lower : lower.substring(0, lower.length() - 1));
        return Math.multiplyExact(amount, unit);
    }

    static int frameSize(String text) {
        int bytes = size(text);
        if (bytes > FRAME_BYTES_MAX) {
            throw new IllegalArgumentException(text);
        }
        return bytes;
    }

    static UUID uuid(String text) {
        UUID uuid = UUID.fromString(text);
        if (!uuid.toString().equals(text.toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException(text);
        }
        return uuid;
    }

    /** Refuses a path with a percent sign, dollar sign or backslash, which Logback would read as pattern syntax. */
    static Path logDirectory(String text) {
        Path directory = Path.of(text).toAbsolutePath().normalize();
        if (directory.toString().matches(".*[%$\\\\].*")) {
            throw new IllegalArgumentException(text);
        }
        return directory;
    }

    static List<String> list(String text) {
        List<String> items = ListText.items(text);
        if (items.isEmpty()) {
            throw new IllegalArgumentException(text);
        }
        return items;
    }

    static List<HostPort> nameServers(String text) {
        return list(text).stream().map(HostPort::parseNameServer).distinct().toList();
    }

    static List<String> hostNames(String text) {
        List<String> names = list(text);
        if (!names.stream().allMatch(name -> name.matches("[\\w.-]+"))) {
            throw new IllegalArgumentException(text);
        }
        return names;
    }

    static List<Member> members(String text) {
        List<Member> members = new ArrayList<>();
        Set<NodeId> ids = new HashSet<>();
        Set<HostPort> addresses = new HashSet<>();
        for (String part : list(text)) {
            Member member = member(part);
            if (!ids.add(member.id())) {
                throw new IllegalArgumentException("id " + member.id() + " occurs twice");
            }
            if (!addresses.add(member.remoting()) || !addresses.add(member.raft())) {
                throw new IllegalArgumentException("an address of node " + member.id() + " occurs twice");
            }
            members.add(member);
        }
        return Collections.unmodifiableList(members);
    }

    static Bootstrap bootstrap(String text) {
        return Bootstrap.valueOf(text.toUpperCase(Locale.ROOT));
    }

    static WithoutQuorum withoutQuorum(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "auto" -> WithoutQuorum.AUTO;
            case "follow-brokers" -> WithoutQuorum.FOLLOW_BROKERS;
            case "keep-routes" -> WithoutQuorum.KEEP_ROUTES;
            default -> throw new IllegalArgumentException();
        };
    }

    private static Member member(String text) {
        int equals = text.indexOf('=');
        int lastColon = text.lastIndexOf(':');
        int portColon = lastColon < 0 ? -1 : text.lastIndexOf(':', lastColon - 1);
        if (equals <= 0 || portColon < equals) {
            throw new IllegalArgumentException("'" + text + "'");
        }
        HostPort remoting = HostPort.parse(text.substring(equals + 1, lastColon));
        int raftPort = port(text.substring(lastColon + 1));
        return new Member(new NodeId(text.substring(0, equals)), remoting, new HostPort(remoting.host(), raftPort));
    }

    /** Returns the constant that is printed as this text, whatever its case. */
    static <E extends Enum<E>> E constant(Class<E> type, String text) {
        return Arrays.stream(type.getEnumConstants())
                .filter(constant -> constant.toString().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(text));
    }
}

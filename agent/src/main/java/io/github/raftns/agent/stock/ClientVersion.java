package io.github.raftns.agent.stock;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Holds the release number that a RocketMQ client reports. A few releases report that of their predecessor. */
final class ClientVersion {
    private static final Pattern NAME = Pattern.compile("V(\\d{1,3})_(\\d{1,3})_(\\d{1,3}).*");

    private final int major;
    private final int minor;
    private final int patch;

    private ClientVersion(Matcher name) {
        major = Integer.parseInt(name.group(1));
        minor = Integer.parseInt(name.group(2));
        patch = Integer.parseInt(name.group(3));
    }

    static ClientVersion of(Binding copy) {
        Class<?> versions = copy.type("common.MQVersion");
        Object current = Reflection.get(Binding.field(versions, "CURRENT_VERSION"), null);
        return supported(Reflection.call(Binding.method(versions, "getVersionDesc", int.class), null, current));
    }

    /** Parses the name of a constant of {@code MQVersion.Version}, such as {@code V4_7_1}. */
    static ClientVersion supported(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            throw unsupported(name);
        }
        ClientVersion version = new ClientVersion(parts);
        if (version.isBefore(4, 3) || !version.isBefore(6, 0)) {
            throw unsupported(version.toString());
        }
        return version;
    }

    private static UnsupportedClientException unsupported(String version) {
        return new UnsupportedClientException(
                "RocketMQ client " + version + " is not supported; use a client from 4.3 to 5.x");
    }

    boolean hasSupportedProxy() {
        return !isBefore(5, 2) || (!isBefore(5, 1) && patch >= 4);
    }

    /** Returns false for a 5.x release that is later than those that the agent was tested with. */
    boolean isTested() {
        return isBefore(5, 6);
    }

    boolean isBefore(int otherMajor, int otherMinor) {
        return major < otherMajor || (major == otherMajor && minor < otherMinor);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}

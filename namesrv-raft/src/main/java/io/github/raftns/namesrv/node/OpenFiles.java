package io.github.raftns.namesrv.node;

import com.sun.management.UnixOperatingSystemMXBean;
import io.github.raftns.namesrv.metrics.SystemBean;
import io.github.raftns.namesrv.server.http.HttpLimits;
import io.github.raftns.rpc.server.ServerLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Divides the process's limit on open files, so that clients cannot take the files that the disk, the peers and the
 * calls to brokers need.
 */
record OpenFiles(long limit, int cores) {
    /** For the jars, RocksDB's files, the connections with peers, and the brief ones for notices and elections. */
    private static final int RESERVED = 256;

    /** An event loop has three files, and there are some loops for each core. */
    private static final int RESERVED_FOR_EACH_CORE = 16;

    /** This many further event loops, with the one that they add to an outer port, take the files of a core. */
    private static final int FURTHER_LOOPS_OF_A_CORE = 4;

    /** A replica sends its heartbeats to the address that it was given, and its requests to the one that a node names. */
    private static final int CONNECTIONS_OF_A_REPLICA = 2;

    /** However low the limit is, a node tries to serve. */
    private static final int FOR_PORTS_MIN = 128;

    /** The HTTP port gets one of this many parts, and so do the tools and new brokers at the controller port. */
    private static final int PARTS = 80;

    private static final int PART_MIN = 16;

    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final Pattern SOFT_LIMIT = Pattern.compile("Max open files +(\\d+)");

    /** The file is read only once, since that needs one of the files that may be used up later. */
    private static final long LIMIT_WITHOUT_BEAN =
            SystemBean.get().isPresent() ? -1 : limitIn(Path.of("/proc/self/limits"));

    /**
     * Reads the present limit, which {@code prlimit} can change while the node runs. That is one system call.
     *
     * @param eventLoops of the main port, which {@code serverSelectorThreads} may raise above the number of cores
     */
    static OpenFiles ofProcess(int eventLoops) {
        long limit = SystemBean.get().orElse(null) instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : LIMIT_WITHOUT_BEAN;
        int cores = CORES + Math.max(0, eventLoops - CORES) / FURTHER_LOOPS_OF_A_CORE;
        return new OpenFiles(limit > 0 ? limit : Integer.MAX_VALUE, cores);
    }

    /** Returns -1 if there is no limit. */
    static long limitIn(Path limits) {
        try {
            Matcher line = SOFT_LIMIT.matcher(Files.readString(limits));
            return line.find() ? Long.parseLong(line.group(1)) : -1;
        } catch (IOException unreadable) {
            throw new UncheckedIOException("cannot read the limit on open files from " + limits, unreadable);
        }
    }

    int httpConnections() {
        return (int) Math.min(HttpLimits.DEFAULT.connections(), part());
    }

    /** @param replicas those of all failover groups. After a loss of all disks, brokers connect that are in none */
    int controllerConnections(int brokers, int replicas) {
        long ofBrokers = Math.max(brokers, (long) replicas * CONNECTIONS_OF_A_REPLICA);
        return withinDefault(part() + Math.min(ofBrokers, forPorts() / 4));
    }

    /** Holds how many connections the main and the outer port may have. */
    record ClientConnections(int main, int outer) {}

    /**
     * Leaves one file for each broker, because a node keeps at most one connection to probe it.
     *
     * @param replicas empty without a controller port
     * @param outerMax the outer port gets no more than this, nor more than a third, since the brokers use the main port
     */
    ClientConnections clientConnections(int brokers, OptionalInt replicas, int outerMax) {
        long dials = Math.min(brokers, forPorts() / 3);
        int controller = replicas.isPresent() ? controllerConnections(brokers, replicas.getAsInt()) : 0;
        long both = forPorts() - dials - httpConnections() - controller;
        int outer = (int) Math.min(outerMax, both / 3);
        return new ClientConnections(withinDefault(both - outer), outer);
    }

    private long part() {
        return Math.max(PART_MIN, forPorts() / PARTS);
    }

    private long forPorts() {
        return Math.max(FOR_PORTS_MIN, limit - RESERVED - (long) cores * RESERVED_FOR_EACH_CORE);
    }

    private static int withinDefault(long connections) {
        return (int) Math.min(ServerLimits.defaults().connectionsMax(), connections);
    }
}

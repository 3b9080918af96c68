package io.github.raftns.namesrv.node;

import com.sun.management.UnixOperatingSystemMXBean;
import io.github.raftns.namesrv.server.http.HttpLimits;
import io.github.raftns.rpc.server.ServerLimits;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.OptionalInt;

/**
 * Divides the process's limit on open files, so that clients cannot take the files that the disk, the peers and the
 * calls to brokers need.
 */
record OpenFiles(long limit, int cores) {
    /** These are kept for the jars, RocksDB, peer connections, and the brief connections for notices and elections. */
    private static final int RESERVED = 256;

    /** Each core adds a few event loops, and each loop keeps three files open. */
    private static final int RESERVED_FOR_EACH_CORE = 16;

    /** This many event loops beyond the core count, with the outer loop that they add, count as one more core. */
    private static final int FURTHER_LOOPS_OF_A_CORE = 4;

    /** A replica sends heartbeats to its configured controller address, and requests to the one that a node names. */
    private static final int CONNECTIONS_OF_A_REPLICA = 2;

    /** The ports get at least this many files, so that a node tries to serve however low the limit is. */
    private static final int FOR_PORTS_MIN = 128;

    /** The HTTP port gets 1/{@code PARTS} of the ports' files, as do tools and new brokers at the controller port. */
    private static final int PARTS = 80;

    private static final int PART_MIN = 16;

    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final OperatingSystemMXBean SYSTEM = ManagementFactory.getOperatingSystemMXBean();

    /**
     * Reads the present limit, which {@code prlimit} can change while the node runs. That is one system call.
     *
     * @param eventLoops the main port's, which {@code serverSelectorThreads} may raise above the number of cores
     */
    static OpenFiles ofProcess(int eventLoops) {
        long limit = SYSTEM instanceof UnixOperatingSystemMXBean unix ? unix.getMaxFileDescriptorCount() : -1;
        int cores = CORES + Math.max(0, eventLoops - CORES) / FURTHER_LOOPS_OF_A_CORE;
        return new OpenFiles(limit > 0 ? limit : Integer.MAX_VALUE, cores);
    }

    int httpConnections() {
        return (int) Math.min(HttpLimits.DEFAULT.connections(), part());
    }

    /** @param brokers the registered ones. They count too, since no failover group exists after all disks were lost */
    int controllerConnections(int brokers, int replicas) {
        long ofBrokers = Math.max(brokers, (long) replicas * CONNECTIONS_OF_A_REPLICA);
        return withinDefault(part() + Math.min(ofBrokers, forPorts() / 4));
    }

    /** Holds how many connections the main and the outer port may have. */
    record ClientConnections(int main, int outer) {}

    /**
     * Divides the remaining files, after one is reserved for the connection that probes each broker.
     *
     * @param replicas the replicas of all failover groups; empty without a controller port
     * @param outerMax limits the outer port, which also gets at most a third, since the brokers use the main port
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

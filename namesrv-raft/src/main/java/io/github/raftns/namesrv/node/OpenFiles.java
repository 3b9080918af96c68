package io.github.raftns.namesrv.node;

import com.sun.management.UnixOperatingSystemMXBean;
import io.github.raftns.namesrv.server.http.HttpLimits;
import io.github.raftns.rpc.server.ServerLimits;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;

/**
 * Divides the process's limit on open files, so that clients cannot take the files that the disk, the peers and the
 * calls to brokers need.
 */
record OpenFiles(long limit, int cores) {
    /** For the jars, RocksDB's files, and the connections with peers. */
    private static final int RESERVED = 256;

    /** An event loop has three files, and there are some loops for each core. */
    private static final int RESERVED_FOR_EACH_CORE = 16;

    /** A node dials a broker for the probes of liveness and of failover, and for notifications. */
    private static final int RESERVED_FOR_EACH_BROKER = 3;

    /** However low the limit is, a node tries to serve. */
    private static final int FOR_PORTS_MIN = 128;

    /** The HTTP port and the controller port each get one of this many parts. */
    private static final int PARTS = 8;

    private static final OperatingSystemMXBean SYSTEM = ManagementFactory.getOperatingSystemMXBean();
    private static final int CORES = SYSTEM.getAvailableProcessors();

    /** Reads the present limit, which {@code prlimit} can change while the node runs. That is one system call. */
    static OpenFiles ofProcess() {
        long limit = SYSTEM instanceof UnixOperatingSystemMXBean unix ? unix.getMaxFileDescriptorCount() : -1;
        return new OpenFiles(limit > 0 ? limit : Integer.MAX_VALUE, CORES);
    }

    int httpConnections() {
        return (int) Math.min(HttpLimits.DEFAULT.connections(), forPorts() / PARTS);
    }

    int controllerConnections(int brokers) {
        return withinDefault(forPorts() / PARTS + Math.min(brokers, forPorts() / 4));
    }

    int remotingConnections(int brokers, boolean withControllerPort) {
        long dials = Math.min((long) brokers * RESERVED_FOR_EACH_BROKER, forPorts() / 3);
        return withinDefault(
                forPorts() - dials - httpConnections() - (withControllerPort ? controllerConnections(brokers) : 0));
    }

    private long forPorts() {
        return Math.max(FOR_PORTS_MIN, limit - RESERVED - (long) cores * RESERVED_FOR_EACH_CORE);
    }

    private static int withinDefault(long connections) {
        return (int) Math.min(ServerLimits.defaults().connectionsMax(), connections);
    }
}

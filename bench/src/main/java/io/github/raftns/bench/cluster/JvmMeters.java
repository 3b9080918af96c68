package io.github.raftns.bench.cluster;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Reads the metrics of another JVM on this machine through its management agent. */
final class JvmMeters implements AutoCloseable {
    private final JMXConnector connector;
    private final OperatingSystemMXBean process;
    private final ThreadMXBean threads;
    private final MemoryMXBean memory;
    private final CompilationMXBean compilers;

    private JvmMeters(JMXConnector connector) throws IOException {
        this.connector = connector;
        MBeanServerConnection beans = connector.getMBeanServerConnection();
        process = ManagementFactory.getPlatformMXBean(beans, OperatingSystemMXBean.class);
        threads = ManagementFactory.getPlatformMXBean(beans, ThreadMXBean.class);
        memory = ManagementFactory.getPlatformMXBean(beans, MemoryMXBean.class);
        compilers = ManagementFactory.getPlatformMXBean(beans, CompilationMXBean.class);
    }

    /** @throws IllegalStateException when the process is no JVM of this user */
    @SuppressWarnings("BanJNDI") // what it reads comes from a child of ours
    static JvmMeters of(long pid) {
        try {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
            try {
                return new JvmMeters(
                        JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent())));
            } finally {
                machine.detach();
            }
        } catch (AttachNotSupportedException failure) {
            throw new IllegalStateException("process " + pid + " cannot be asked for its meters", failure);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    Spent spent() {
        long allocated = Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
                .filter(bytes -> bytes > 0) // -1: has just ended
                .sum();
        return new Spent(
                process.getProcessCpuTime(),
                TimeUnit.MILLISECONDS.toNanos(compilers.getTotalCompilationTime()),
                allocated,
                Spent.Log.NOTHING);
    }

    long liveHeapBytes() {
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    @Override
    public void close() {
        try {
            connector.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

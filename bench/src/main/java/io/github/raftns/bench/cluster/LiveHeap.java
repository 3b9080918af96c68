package io.github.raftns.bench.cluster;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Measures the live heap of another JVM on this machine, through its management agent. */
final class LiveHeap {
    private LiveHeap() {}

    /** Returns the bytes in use after a full collection. */
    @SuppressWarnings("BanJNDI") // what it reads comes from a child of ours
    static long of(long pid) {
        try (JMXConnector connector = JMXConnectorFactory.connect(startAgent(pid))) {
            MemoryMXBean memory =
                    ManagementFactory.getPlatformMXBean(connector.getMBeanServerConnection(), MemoryMXBean.class);
            memory.gc();
            return memory.getHeapMemoryUsage().getUsed();
        } catch (AttachNotSupportedException | IOException failure) {
            throw new IllegalStateException("cannot read the heap size of process " + pid, failure);
        }
    }

    private static JMXServiceURL startAgent(long pid) throws AttachNotSupportedException, IOException {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
        try {
            return new JMXServiceURL(machine.startLocalManagementAgent());
        } finally {
            machine.detach();
        }
    }
}

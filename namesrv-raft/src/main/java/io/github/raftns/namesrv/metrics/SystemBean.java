package io.github.raftns.namesrv.metrics;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the JVM's bean for the operating system, where the JVM can make one. Java 17 before 17.0.5 fails at that if
 * {@code /proc/cgroups} lists no memory controller, as on many hosts from Linux 6.12 on (JDK-8287073).
 */
public final class SystemBean {
    private static final Logger LOG = LoggerFactory.getLogger(SystemBean.class);
    private static final Optional<OperatingSystemMXBean> BEAN = make();

    private SystemBean() {}

    public static Optional<OperatingSystemMXBean> get() {
        return BEAN;
    }

    private static Optional<OperatingSystemMXBean> make() {
        try {
            return Optional.of(ManagementFactory.getOperatingSystemMXBean());
        } catch (NullPointerException unreadableControlGroups) {
            LOG.warn("this Java cannot read the host's control groups, so the metrics of CPU time and open files are"
                    + " missing; use Java 17.0.5 or newer");
            return Optional.empty();
        }
    }
}

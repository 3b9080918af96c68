package io.github.raftns.application;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.impl.mqclient.MQClientAPIFactory;
import org.apache.rocketmq.common.utils.AbstractStartAndShutdown;
import org.apache.rocketmq.proxy.ProxyStartup;
import org.apache.rocketmq.proxy.processor.DefaultMessagingProcessor;
import org.apache.rocketmq.proxy.service.LocalServiceManager;
import org.apache.rocketmq.remoting.RemotingClient;

/** Runs RocketMQ's proxy with the given arguments, and reports the NameServer at which it looks routes up. */
public final class ProxyMain {
    private ProxyMain() {}

    public static void main(String[] arguments) throws Exception {
        Report.endWithParent();
        ProxyStartup.main(arguments);
        RemotingClient lookups = lookupClient();
        AtomicReference<String> chosen = Fields.of(lookups, "namesrvAddrChoosed");
        String first = System.getProperty("lab.firstNameServer");
        if (first != null && lookups.isAddressReachable(first)) {
            chosen.set(first);
        }
        Report.print("READY");
        String reported = null;
        while (true) {
            String present = Objects.toString(chosen.get(), "");
            if (!present.equals(reported)) {
                Report.print("NAMESERVERS", present);
                reported = present;
            }
            if (Boolean.getBoolean("lab.readMBean")) {
                Report.agentBean();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    private static RemotingClient lookupClient() throws ReflectiveOperationException {
        Object all = Fields.declaredBy(ProxyStartup.class, null, "PROXY_START_AND_SHUTDOWN");
        List<?> parts = Fields.declaredBy(AbstractStartAndShutdown.class, all, "startAndShutdownList");
        Object services = Fields.of(
                parts.stream()
                        .filter(DefaultMessagingProcessor.class::isInstance)
                        .findAny()
                        .get(),
                "serviceManager");
        MQClientAPIFactory clients = Fields.of(
                services, services instanceof LocalServiceManager ? "mqClientAPIFactory" : "operationClientAPIFactory");
        return clients.getClient().getRemotingClient();
    }
}

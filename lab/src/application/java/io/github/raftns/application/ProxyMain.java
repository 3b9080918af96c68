package io.github.raftns.application;

import com.github.benmanes.caffeine.cache.Cache;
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
import org.apache.rocketmq.proxy.service.ServiceManager;
import org.apache.rocketmq.proxy.service.route.TopicRouteService;
import org.apache.rocketmq.remoting.RemotingClient;

/** Runs RocketMQ's proxy with the given arguments, and reports the NameServer at which it looks routes up. */
public final class ProxyMain {
    private ProxyMain() {}

    public static void main(String[] arguments) throws Exception {
        Report.endWithParent();
        ProxyStartup.main(arguments);
        ServiceManager services = services();
        RemotingClient lookups = lookupClient(services);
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
            if (Boolean.getBoolean("lab.routeAges")) {
                reportRouteAges(services);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    /** Caffeine gives no age while a refresh is due, and a negative one while that is under way. */
    private static void reportRouteAges(ServiceManager services) throws ReflectiveOperationException {
        Cache<String, ?> routes =
                Fields.declaredBy(TopicRouteService.class, services.getTopicRouteService(), "topicCache");
        for (String topic : routes.asMap().keySet()) {
            long age = routes.policy()
                    .refreshAfterWrite()
                    .get()
                    .ageOf(topic, TimeUnit.SECONDS)
                    .orElse(-1);
            Report.status("age-of-" + topic, age < 0 ? Long.MAX_VALUE : age);
        }
    }

    private static ServiceManager services() throws ReflectiveOperationException {
        Object all = Fields.declaredBy(ProxyStartup.class, null, "PROXY_START_AND_SHUTDOWN");
        List<?> parts = Fields.declaredBy(AbstractStartAndShutdown.class, all, "startAndShutdownList");
        return Fields.of(
                parts.stream()
                        .filter(DefaultMessagingProcessor.class::isInstance)
                        .findAny()
                        .get(),
                "serviceManager");
    }

    private static RemotingClient lookupClient(ServiceManager services) throws ReflectiveOperationException {
        MQClientAPIFactory clients = Fields.of(
                services, services instanceof LocalServiceManager ? "mqClientAPIFactory" : "operationClientAPIFactory");
        return clients.getClient().getRemotingClient();
    }
}

package io.github.raftns.lab.rocketmq;

import io.github.raftns.rpc.auth.Credentials;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Describes a {@link StockProxy} to start.
 *
 * @param process has the proxy's release and the flags of its JVM
 * @param settings the keys of {@code rmq-proxy.json}
 */
public record ProxySpec(ApplicationSpec process, Map<String, String> settings) {
    public ProxySpec {
        settings = Map.copyOf(settings);
    }

    /** Returns a proxy in cluster mode, for the brokers of {@link BrokerSpec#master}. */
    public static ProxySpec of(String release, String nameServers) {
        return new ProxySpec(
                ApplicationSpec.of(release, nameServers).running(ApplicationBuild.PROXY_PROGRAM),
                Map.of("proxyMode", "cluster", "rocketMQClusterName", "LabCluster", "namesrvAddr", nameServers));
    }

    public ProxySpec with(String key, Object value) {
        Map<String, String> more = new TreeMap<>(settings);
        more.put(key, value.toString());
        return new ProxySpec(process, more);
    }

    public ProxySpec withProcess(UnaryOperator<ApplicationSpec> change) {
        return new ProxySpec(change.apply(process), settings);
    }

    public ProxySpec signingWith(Credentials key) {
        return with("enableAclRpcHookForClusterMode", true)
                .with("innerClientAuthenticationCredentials", StockCredentials.json(key));
    }

    /** Makes {@link StockProxy#routeAgeSeconds} work. */
    public ProxySpec reportingRouteAges() {
        return withProcess(spec -> spec.withFlags("-Dlab.routeAges=true"));
    }

    /** Lets its caches keep an entry for an hour, so that only the agent can bring a change. */
    public ProxySpec withoutTimers() {
        return refreshingAfter(3_600);
    }

    /** Turns on what the proxy itself has against a sick broker and an outdated route. */
    public ProxySpec withStockRemedies() {
        return refreshingAfter(2).with("sendLatencyEnable", true).with("startDetectorEnable", true);
    }

    private ProxySpec refreshingAfter(int seconds) {
        return with("topicRouteServiceCacheRefreshSeconds", seconds).with("topicConfigCacheRefreshSeconds", seconds);
    }
}

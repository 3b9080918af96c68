package io.github.raftns.cli.command.proxy;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.ListConverter;
import io.github.raftns.cli.command.LogSetup;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.proxy.NameServerProxy;
import io.github.raftns.rpc.log.NonBlockingAppender;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns proxy}, which gives programs with a stock client the failover of the native one. */
@Command(
        name = "proxy",
        description = {
            "Serves stock clients of any language on this machine: an application that names the proxy as its NameServer"
                    + " gets the cluster's answers, and the proxy handles nodes that hang, restart or are down.",
            "Brokers must name the nodes themselves. On SIGTERM the proxy answers the pending" + " requests and exits."
        },
        footer = "  ns proxy -n ns-1,ns-2,ns-3 --listen 127.0.0.1:9876")
public final class ProxyCommand implements Callable<Integer> {
    /** Limits the calls in memory. A further lookup gets the last known route, or its connection is closed. */
    private static final int CALLS_MAX = 2_000;

    @ParentCommand
    private NsContext ns;

    @Option(
            names = "--listen",
            paramLabel = "host:port",
            converter = ListConverter.Addresses.class,
            defaultValue = "127.0.0.1:9876",
            description =
                    "The addresses to listen on, such as 127.0.0.1:9876,[::1]:9876." + " Default: ${DEFAULT-VALUE}")
    private List<HostPort> listen;

    ProxyCommand() {}

    @Override
    @SuppressWarnings("try") // A signal ends the process inside the try block, so the hook closes the resources.
    public Integer call() throws CliFailure, InterruptedException {
        LogSetup.forProxy();
        String cluster = cluster();
        try (NameServerClient client = NameServerClient.start(options(cluster));
                NameServerProxy proxy = serve(client)) {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                proxy.close();
                                client.close();
                                NonBlockingAppender.closeLog();
                            },
                            "raftns-proxy-stop"));
            // This read warms up the client, so that the first application does not wait for the proxy's startup.
            Optional<String> problem = NsContext.probe(client);
            announce(cluster, problem.isEmpty());
            problem.ifPresent(ns::note); // This comes last, because standard error may be blocked.
            new CountDownLatch(1).await(); // Only a signal ends the process.
        } finally {
            NonBlockingAppender.closeLog();
        }
        return 0;
    }

    private record Report(List<String> listen, String cluster, boolean answered) {}

    private void announce(String cluster, boolean answered) {
        if (ns.json()) {
            Json.print(ns.out(), new Report(Json.texts(listen), cluster, answered));
        } else {
            ns.print("proxy on " + joined(listen) + " for the cluster at " + cluster
                    + (answered ? "" : ", where nobody answers yet"));
        }
        ns.out().flush();
    }

    /**
     * Returns the cluster's address for the native client. A DNS name or URL is passed on, so that the client follows
     * its changes. A list loses the proxy's own addresses, which the default or {@code NAMESRV_ADDR} may contain.
     */
    private String cluster() throws CliFailure {
        Optional<String> discoveryAddress = ns.discoveryAddress();
        if (discoveryAddress.isPresent()) {
            return discoveryAddress.get();
        }
        List<HostPort> others =
                ns.addresses().stream().filter(node -> !listen.contains(node)).toList();
        if (others.isEmpty()) {
            throw new CliFailure("the only address given for the cluster is " + joined(ns.addresses())
                    + ", where the proxy itself is to listen; name the nodes with --address");
        }
        return joined(others);
    }

    private static String joined(List<HostPort> addresses) {
        return addresses.stream().map(HostPort::toString).collect(Collectors.joining(", "));
    }

    private ClientOptions options(String cluster) throws CliFailure {
        // The application gives up after the whole timeout, so the proxy must stop waiting for the cluster earlier.
        Duration forTheCluster = Duration.ofMillis(Math.max(1, ns.timeout().toMillis() * 4 / 5));
        return ns.security()
                .applyTo(ClientOptions.of(cluster).withTimeout(forTheCluster).withCallsMax(CALLS_MAX));
    }

    private NameServerProxy serve(NameServerClient client) throws CliFailure {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (HostPort each : listen) {
            InetSocketAddress address = new InetSocketAddress(each.host(), each.port());
            if (address.isUnresolved()) {
                throw new CliFailure("cannot listen on " + each + ": no such host");
            }
            addresses.add(address);
        }
        try {
            return client.serveStockClients(addresses);
        } catch (IOException refused) {
            throw new CliFailure(refused.getMessage());
        }
    }
}

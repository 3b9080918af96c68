package io.github.raftns.lab.rocketmq;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Runs RocketMQ's unmodified proxy on loopback.
 *
 * @param remoting for clients of the remoting protocol, which take it for a NameServer and a broker in one
 */
public record StockProxy(HostPort remoting, HostPort grpc, StockApplication process) {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String GRPC_CLIENT = "5.0.8";
    private static final String GRPC_CLIENT_WITH_LITE_TOPICS = "5.2.0";
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final int STARTS_MAX = 5;
    private static final Pattern SLOW_START =
            Pattern.compile("Remoting(Timeout|Connect)Exception|create system broadcast topic");

    /** Does not wait. In cluster mode it makes a topic for its own use on the cluster's brokers, so one must be there. */
    public static StockProxy start(Lab lab, ProxySpec spec) throws InterruptedException {
        HostPort remoting = new HostPort(LOOPBACK, lab.freePort());
        HostPort grpc = new HostPort(LOOPBACK, lab.freePort());
        Path home = lab.directory("proxy-" + grpc.port());
        Path file = writeSettings(
                home,
                spec.with("localServeAddr", LOOPBACK)
                        .with("remotingAccessAddr", LOOPBACK)
                        .with("remotingListenPort", remoting.port())
                        .with("grpcServerPort", grpc.port()));
        ApplicationSpec process = spec.process()
                .withFlags("-Xmx384m", "-Drocketmq.home.dir=" + home, "-DRMQ_PROXY_HOME=" + home)
                .withFlags("-Drmq.logback.configurationFile="
                        + TestJvm.projectDirectory().resolve("lab/src/application/proxy-logback.xml"))
                .running(ApplicationBuild.PROXY_PROGRAM, "-pc", file.toString());
        return new StockProxy(remoting, grpc, StockApplication.start(lab, process));
    }

    /**
     * Waits until it runs. A proxy ends if one of its first requests takes 3 s, as on a loaded machine, and is then
     * started again.
     */
    public static StockProxy startReady(Lab lab, ProxySpec spec) throws InterruptedException {
        return start(lab, spec).readyOrReplaced(lab, spec);
    }

    /** Does what {@link #startReady} does for a proxy that is already starting, so that several can start together. */
    public StockProxy readyOrReplaced(Lab lab, ProxySpec spec) throws InterruptedException {
        for (int attempt = 1; attempt <= STARTS_MAX; attempt++) {
            StockProxy proxy = attempt == 1 ? this : start(lab, spec);
            String outcome = proxy.process()
                    .child()
                    .awaitLine(
                            "a started proxy",
                            line -> line.equals("READY")
                                    || SLOW_START.matcher(line).find(),
                            START_TIMEOUT);
            if (outcome.equals("READY")) {
                return proxy;
            }
            proxy.process().child().kill();
        }
        throw new IllegalStateException("the proxy's first requests timed out at each start; see the logs of " + spec);
    }

    /** Starts it in local mode, with a broker of the proxy's own release in its process. Does not wait. */
    public static StockProxy startWithBroker(Lab lab, ProxySpec spec, BrokerSpec broker, List<String> topics)
            throws InterruptedException {
        HostPort address = new HostPort(LOOPBACK, lab.freeBrokerPort());
        Path config = StockBroker.writeFiles(
                lab.directory("broker-" + address.port()), broker, address, StockBroker.configFiles(topics));
        return start(lab, spec.with("proxyMode", "local").with("brokerConfigPath", config));
    }

    /** The proxy also reads numbers and switches from strings. */
    private static Path writeSettings(Path home, ProxySpec spec) {
        String json = JsonRecords.MAPPER.writeValueAsString(spec.settings());
        try {
            Files.createDirectories(home.resolve("conf")); // 5.2 writes its empty ACL there
            return Files.writeString(home.resolve("rmq-proxy.json"), json);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    public void awaitReady() throws InterruptedException {
        process.awaitReady();
    }

    /** Returns an application with the gRPC client that uses this proxy, and has no producer or consumer yet. */
    public ApplicationSpec grpcApplication() {
        return grpcApplicationAt(grpc.toString());
    }

    /** Does the same with a later client, which the {@link PlannedClient}s of lite topics need. */
    public ApplicationSpec grpcApplicationWithLiteTopics() {
        return ApplicationSpec.of(GRPC_CLIENT_WITH_LITE_TOPICS, grpc.toString()).running(ApplicationBuild.GRPC_PROGRAM);
    }

    /** Describes an application with the gRPC client, for any proxy. */
    public static ApplicationSpec grpcApplicationAt(String address) {
        return ApplicationSpec.of(GRPC_CLIENT, address).running(ApplicationBuild.GRPC_PROGRAM);
    }

    /** The same with TLS, which is that client's default. Each producer connects and looks this topic up as it starts. */
    public ApplicationSpec grpcApplicationWithTls(String topic) {
        return grpcApplication().withFlags("-Dlab.grpcTls=true", "-Dlab.firstTopic=" + topic);
    }

    /**
     * Returns the whole seconds since it looked the topic up, or the largest number while a lookup is due. This needs
     * {@link ProxySpec#reportingRouteAges}.
     */
    public long routeAgeSeconds(String topic) {
        String age = process.status("age-of-" + topic);
        return age.isEmpty() ? Long.MAX_VALUE : Long.parseLong(age);
    }

    /** Makes it cache a topic's message type, by a send of the remoting protocol that names no broker. */
    public void cacheMessageType(String topic) throws IOException {
        RawClient.ask(remoting, SendRequest.CODE, SendRequest.fields(topic), new byte[1], LOOKUP_TIMEOUT);
    }

    /**
     * Has it store one message on a broker of a topic, however long that takes. A cold proxy on a busy machine needs more
     * than the 3 s that a client allows.
     */
    public void warmUp(String topic, String brokerName) {
        Map<String, String> fields = new TreeMap<>(SendRequest.fields(topic));
        fields.put("bname", brokerName);
        await("a first message through the proxy")
                .atMost(START_TIMEOUT)
                .ignoreException(IllegalStateException.class)
                .untilAsserted(() -> RawClient.require(
                        remoting, SendRequest.CODE, fields, "warm-up".getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the route as its cache has it, which is empty for a topic without one. */
    public String route(String topic) {
        try {
            return RawClient.route(remoting, topic, LOOKUP_TIMEOUT).body();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

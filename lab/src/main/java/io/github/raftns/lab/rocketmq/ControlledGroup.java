package io.github.raftns.lab.rocketmq;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.codec.ReplicasInfoBody;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs unmodified brokers of one name in controller mode, under stock controllers or under nodes. A message is
 * acknowledged once all replicas in sync have it. Owned by the test thread.
 *
 * @param name of the brokers, and of the topic that they alone have
 * @param signer signs the requests for the group's status
 */
public record ControlledGroup(
        String name, List<StockBroker> brokers, List<HostPort> controllers, RequestSigner signer) {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL = Duration.ofMillis(250);

    public ControlledGroup(String name, List<StockBroker> brokers, List<HostPort> controllers) {
        this(name, brokers, controllers, RequestSigner.NONE);
    }

    /** Does not wait. */
    public static ControlledGroup start(Lab lab, BrokerSpec master, int size, List<HostPort> controllers)
            throws InterruptedException {
        return start(lab, master, size, controllers, List.of(master.name()));
    }

    /** Does the same for brokers with other topics. */
    public static ControlledGroup start(
            Lab lab, BrokerSpec master, int size, List<HostPort> controllers, List<String> topics)
            throws InterruptedException {
        BrokerSpec spec = replicaOf(master, controllers);
        List<StockBroker> brokers = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            brokers.add(StockBroker.startWithTopics(lab, spec, topics));
        }
        return new ControlledGroup(spec.name(), brokers, controllers);
    }

    /** Describes the same broker as a replica in controller mode. */
    public static BrokerSpec replicaOf(BrokerSpec master, List<HostPort> controllers) {
        return master.asSlave(-1)
                .with("enableControllerMode", "true")
                .with("allAckInSyncStateSet", "true")
                .with("controllerAddr", joined(controllers));
    }

    /** Returns addresses as a broker's file lists them. */
    public static String joined(List<HostPort> addresses) {
        return addresses.stream().map(HostPort::toString).collect(Collectors.joining(";"));
    }

    /** Returns the same brokers, about which other controllers are asked. */
    public ControlledGroup under(List<HostPort> others) {
        return new ControlledGroup(name, brokers, others, signer);
    }

    /** Returns the same brokers, whose status is asked for with this key of an operator. */
    public ControlledGroup signingWith(Credentials key) {
        return new ControlledGroup(name, brokers, controllers, RequestSigner.stock(key));
    }

    /** Waits until all brokers are alive and in sync. */
    public FailoverStatus awaitInSync() {
        return awaitStatus("all in sync", this::listsAllInSync);
    }

    /** Asks the controllers once whether all brokers are alive and in sync. */
    public boolean isInSync() throws IOException {
        return status().filter(this::listsAllInSync).isPresent();
    }

    private boolean listsAllInSync(FailoverStatus status) {
        return status.getReplicasList().stream()
                        .filter(replica -> replica.getAlive() && replica.getInSync())
                        .count()
                == brokers.size();
    }

    public FailoverStatus awaitStatus(String what, Predicate<FailoverStatus> condition) {
        return await(name + ": " + what)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(this::status, status -> status.filter(condition).isPresent())
                .orElseThrow();
    }

    public StockBroker masterIn(FailoverStatus status) {
        return brokers.stream()
                .filter(broker -> broker.registeredAddress().equals(status.getMasterAddress()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the controller that the given one names as the leader. */
    public static Optional<HostPort> leaderAt(HostPort controller) throws IOException {
        String header = RawClient.ask(controller, ControllerCode.GET_METADATA_INFO, Map.of(), ASK_TIMEOUT)
                .header();
        return Pattern.compile("\"controllerLeaderAddress\":\"([^\"]+)")
                .matcher(header)
                .results()
                .findFirst()
                .map(found -> HostPort.parse(found.group(1)));
    }

    private Optional<FailoverStatus> status() throws IOException {
        Optional<HostPort> leader = leaderAt(controllers.get(0));
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        OutgoingRequest request = signer.sign(OutgoingRequest.of(
                ControllerCode.GET_SYNC_STATE_DATA, new TreeMap<>(), ReplicasInfoBody.names(List.of(name))));
        RawResponse list = RawClient.ask(
                leader.get(),
                request.code(),
                request.extFields(),
                request.body().toByteArray(),
                ASK_TIMEOUT);
        return list.code() == 0
                ? ReplicasInfoBody.decode(EncodedBody.utf8(list.body())).stream()
                        .findFirst()
                : Optional.empty();
    }
}

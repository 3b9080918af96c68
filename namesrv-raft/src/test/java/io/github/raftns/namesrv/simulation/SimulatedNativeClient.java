package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RegistrationRequests;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.ReportedTopic;
import java.time.Duration;
import java.util.List;

/**
 * Simulates the native client of one broker. It talks to one node and moves to the next when that fails. It registers
 * once, sends heartbeats and changes, and sends its table again only when a node tells it to.
 *
 * <pre>
 * state                  request
 * leaving                an unregistration, and nothing after its reply
 * no epoch               a registration with the whole table, or with no topic if the table needs several parts
 * unacknowledged topics  the next part of them, for its epoch
 * otherwise              a query of its data version, for its epoch
 * </pre>
 */
final class SimulatedNativeClient {
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** The most topics in one request. The larger simulated tables have more. */
    private static final int PART_MAX = 4;

    private final SimulatedBroker process;
    private final NodeTime time;
    private final List<SimulatedNode> nodes;
    private final GroundTruth truth;
    private Brokers broker;
    private List<ReportedTopic> unacknowledged;
    private int at;
    private Epoch epoch; // null while it has none
    private boolean leaving;
    private boolean awaitsReply;
    private long turn; // what belongs to an earlier one comes too late

    SimulatedNativeClient(
            SimulatedBroker process, List<SimulatedNode> nodes, GroundTruth truth, Brokers broker, int first) {
        this.process = process;
        this.time = process.time();
        this.nodes = nodes;
        this.truth = truth;
        this.broker = broker;
        this.unacknowledged = broker.topics();
        this.at = first;
    }

    void begin() {
        speak();
    }

    void changes(Brokers next) {
        broker = next;
        unacknowledged = next.topics();
        speak();
    }

    /** A request that has no reply yet is given up, as if its timeout had just passed. */
    void sendUnregister() {
        leaving = true;
        if (awaitsReply) {
            goElsewhere();
        } else {
            speak();
        }
    }

    private void speak() {
        turn++;
        long mine = turn;
        SimulatedNode node = nodes.get(at % nodes.size());
        Channel channel = process.channel(node);
        if (channel == null) {
            goElsewhere();
            return;
        }
        long sent = process.now();
        awaitsReply = true;
        Request request = request();
        BrokerIdentity identity = broker.identity();
        channel.send(request, extensions(), identity, () -> truth.sign(identity, node), response -> {
            if (mine == turn) {
                hear(request, response, node, sent);
            }
        });
        time.after(Duration.ofMillis(process.manner().replyTimeoutMillis()), () -> {
            if (mine == turn) {
                process.giveUp(channel);
                goElsewhere();
            }
        });
    }

    private Request request() {
        if (leaving) {
            return new UnregisterBrokerRequest(broker.identity());
        }
        return epoch == null || !unacknowledged.isEmpty()
                ? RegistrationRequests.request(broker.with(part()))
                : new QueryDataVersionRequest(broker.identity(), broker.version());
    }

    private Extensions extensions() {
        return new Extensions(
                ReadFreshness.LOCAL,
                null,
                epoch,
                null,
                (long) broker.topics().size(),
                leaving ? broker.version().timestamp() : null);
    }

    private List<ReportedTopic> part() {
        boolean fits = unacknowledged.size() <= PART_MAX;
        return fits ? unacknowledged : unacknowledged.subList(0, epoch == null ? 0 : PART_MAX);
    }

    private void hear(Request request, Response response, SimulatedNode node, long sent) {
        turn++;
        awaitsReply = false;
        if (response.code() == ResponseCode.UNKNOWN_EPOCH) {
            truth.goneAnswered(broker.identity(), epoch, node);
            epoch = null;
            unacknowledged = broker.topics();
            if (!leaving) {
                speak();
            }
        } else if (response.code() == ResponseCode.SYSTEM_ERROR) {
            speakAfter(PAUSE); // another node would refuse it too
        } else if (response.code() != ResponseCode.SUCCESS) {
            goElsewhere();
        } else if (request instanceof UnregisterBrokerRequest) {
            truth.unregistrationAnswered(broker.identity());
        } else if (Boolean.parseBoolean(response.extFields().get("changed"))) {
            unacknowledged = broker.topics();
            speakAfter(PAUSE);
        } else {
            truth.registrationAnswered(broker.identity(), List.of(), node, sent);
            if (request instanceof RegisterBrokerRequest) {
                registered(response.extFields().get(ExtensionFields.EPOCH));
            }
            boolean idle = !leaving && unacknowledged.isEmpty();
            speakAfter(idle ? heartbeatInterval(response) : Duration.ZERO);
        }
    }

    /** A broker that registers seldom stands for one of a large cluster, which is asked for few heartbeats. */
    private Duration heartbeatInterval(Response response) {
        long suggested = Long.parseLong(response.extFields().getOrDefault(ExtensionFields.HEARTBEAT_INTERVAL, "0"));
        return Duration.ofMillis(
                process.manner().beats()
                        ? suggested
                        : Math.max(suggested, process.manner().registerMillis()));
    }

    /** @param given null if another registration has taken the place of this one */
    private void registered(String given) {
        if (given != null) {
            unacknowledged = unacknowledged.subList(part().size(), unacknowledged.size());
            epoch = new Epoch(Long.parseLong(given));
        }
    }

    private void goElsewhere() {
        at++;
        turn++;
        speakAfter(PAUSE);
    }

    private void speakAfter(Duration delay) {
        long mine = turn;
        time.after(delay, () -> {
            if (mine == turn) {
                speak();
            }
        });
    }
}

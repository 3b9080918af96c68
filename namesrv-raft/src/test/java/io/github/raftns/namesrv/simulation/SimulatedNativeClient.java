package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RegistrationRequests;
import io.github.raftns.rpc.message.Freshness;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.Marker;
import io.github.raftns.rpc.message.Marks;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.List;

/**
 * Simulates the native client of one broker. It talks to one node and moves to the next after any failure. It registers
 * once, sends heartbeats and changes, and registers again only when told that its registration is gone.
 *
 * <pre>
 * has                    says                               and after a good answer
 * no epoch               its whole table                    goes on
 * to leave               an unregistration, for its epoch   nothing more
 * topics that changed    these, for its epoch               goes on
 * nothing to tell        a beat for its epoch               goes on
 * </pre>
 *
 * <p>Even one that leaves registers first when it has no epoch: an earlier registration of it, of which it heard nothing,
 * may stand or come to stand, and only an unregistration behind one that was answered is sure to come after it.
 */
final class SimulatedNativeClient {
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final SimulatedBroker process;
    private final NodeTime time;
    private final List<SimulatedNode> nodes;
    private final GroundTruth truth;
    private Brokers broker;
    private int at;
    private Epoch epoch; // null while it has none
    private boolean changed;
    private boolean leaving;
    private long turn; // what belongs to an earlier one comes too late

    SimulatedNativeClient(
            SimulatedBroker process, List<SimulatedNode> nodes, GroundTruth truth, Brokers broker, int first) {
        this.process = process;
        this.time = process.time();
        this.nodes = nodes;
        this.truth = truth;
        this.broker = broker;
        this.at = first;
    }

    void begin() {
        speak();
    }

    void changes(Brokers next) {
        broker = next;
        changed = true;
        speak();
    }

    void sendUnregister() {
        leaving = true;
        speak();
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
        boolean telling = epoch == null || (changed && !leaving);
        Epoch named = epoch;
        BrokerIdentity identity = broker.identity();
        channel.send(
                request(telling),
                new Marks(Freshness.LOCAL, null, named, null),
                identity,
                () -> truth.sign(identity, node),
                response -> {
                    if (mine == turn) {
                        hear(response, node, named, telling, sent);
                    }
                });
        time.after(Duration.ofMillis(process.manner().patienceMillis()), () -> {
            if (mine == turn) {
                process.giveUp(channel);
                goElsewhere();
            }
        });
    }

    private Request request(boolean telling) {
        BrokerIdentity identity = broker.identity();
        if (leaving && !telling) {
            return new UnregisterBrokerRequest(identity);
        }
        return telling
                ? RegistrationRequests.request(broker)
                : new HeartbeatRequest(identity.cluster(), identity.name(), identity.address());
    }

    private void hear(Response response, SimulatedNode node, Epoch named, boolean telling, long sent) {
        turn++;
        if (response.code() == ResponseCode.UNKNOWN_EPOCH) {
            truth.goneAnswered(broker.identity(), named, node);
            epoch = null;
            if (!leaving) {
                speak();
            }
        } else if (response.code() != ResponseCode.SUCCESS) {
            goElsewhere();
        } else if (leaving && !telling) {
            truth.unregistrationAnswered(broker.identity());
        } else {
            truth.registrationAnswered(broker.identity(), List.of(), node, sent);
            if (telling) {
                changed = false;
                String given = response.extFields().get(Marker.EPOCH);
                epoch = given == null ? null : new Epoch(Long.parseLong(given));
            }
            long mine = turn;
            String beat = leaving ? "0" : response.extFields().getOrDefault(Marker.BEAT, "0");
            time.after(Duration.ofMillis(Long.parseLong(beat)), () -> {
                if (mine == turn) {
                    speak();
                }
            });
        }
    }

    private void goElsewhere() {
        at++;
        turn++;
        long mine = turn;
        time.after(PAUSE, () -> {
            if (mine == turn) {
                speak();
            }
        });
    }
}

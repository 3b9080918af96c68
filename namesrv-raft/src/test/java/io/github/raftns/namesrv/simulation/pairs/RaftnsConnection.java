package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.Channel;
import io.github.raftns.namesrv.simulation.EventScheduler;
import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.RegistrationRequests;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Hands a broker's requests to the real handlers of a node. */
final class RaftnsConnection implements Connection {
    private final Channel channel;
    private final ModelBroker broker;
    private final Tampering tampering;
    private final LossJudge losses;

    RaftnsConnection(Channel channel, ModelBroker broker, Tampering tampering, LossJudge losses) {
        this.losses = losses;
        this.channel = channel;
        this.broker = broker;
        this.tampering = tampering;
    }

    @Override
    public boolean isOpen() {
        return channel.isOpenAtBroker() && channel.isOpenAtNode();
    }

    @Override
    public void close() {
        channel.closeByPeer();
    }

    @Override
    public void stall(long millis) {
        channel.stall(millis * EventScheduler.MILLI);
    }

    @Override
    public boolean hasRegistration() {
        return channel.hasRegistration();
    }

    @Override
    public void register(Brokers registration, Consumer<Registered> reply) {
        send(
                RegistrationRequests.request(registration),
                RequestCode.REGISTER_BROKER,
                response -> reply.accept(new Registered(
                        response.code() == ResponseCode.SUCCESS, RegistrationRequests.masterIn(response))));
    }

    @Override
    public void unregister(BrokerIdentity identity, Runnable reply) {
        send(new UnregisterBrokerRequest(identity), RequestCode.UNREGISTER_BROKER, response -> reply.run());
    }

    @Override
    public void listBrokers(Runnable reply) {
        send(new ClusterInfoRequest(), RequestCode.CLUSTER_INFO, response -> reply.run());
    }

    @Override
    public void heartbeat(FailoverHeartbeat heartbeat) {
        channel.send(
                ControllerProtocol.encode(tampering.heartbeat(broker, heartbeat)),
                () -> losses.heard(channel.node().number(), heartbeat),
                null);
    }

    /** A node that names a controller names itself. */
    @Override
    public void findController(Consumer<OptionalInt> reply) {
        channel.send(
                ControllerProtocol.FIND_LEADER,
                () -> {},
                response -> reply.accept(
                        ControllerProtocol.namesLeader(response)
                                ? OptionalInt.of(channel.node().number())
                                : OptionalInt.empty()));
    }

    @Override
    public void ask(FailoverRequest request, Consumer<FailoverReply> reply) {
        channel.send(
                ControllerProtocol.encode(tampering.request(broker, request)),
                () -> {},
                response ->
                        reply.accept(tampering.reply(broker, request, ControllerProtocol.decode(request, response))));
    }

    private void send(Request request, int code, Consumer<Response> reply) {
        channel.send(request, code, () -> {}, reply);
    }
}

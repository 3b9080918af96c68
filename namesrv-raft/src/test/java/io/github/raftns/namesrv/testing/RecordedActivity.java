package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.broker.liveness.BrokerActivity;
import io.github.raftns.namesrv.broker.liveness.BrokerLiveness;
import io.github.raftns.namesrv.broker.liveness.ChannelProbe;
import io.github.raftns.namesrv.broker.liveness.LivenessService;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Records what the handlers report to liveness and passes it on to the real service. A test can also mark brokers as
 * suspect. Not thread-safe.
 */
public final class RecordedActivity implements BrokerActivity {
    public record Opened(BrokerKey broker, Epoch epoch, long connection) {}

    public record Closed(long connection, CloseKind kind) {}

    public final List<BrokerKey> heard = new ArrayList<>();
    public final List<Opened> opened = new ArrayList<>();
    public final List<Closed> closed = new ArrayList<>();
    public final Set<BrokerKey> suspects = new HashSet<>();
    private LivenessService service;

    RecordedActivity passingOnTo(LivenessService real) {
        service = real;
        return this;
    }

    @Override
    public void recordHeartbeatAt(BrokerKey broker, Epoch epoch, long atNanos) {
        heard.add(broker);
        service.recordHeartbeatAt(broker, epoch, atNanos);
    }

    @Override
    public void recordHeartbeat(BrokerKey broker, Epoch epoch) {
        heard.add(broker);
        service.recordHeartbeat(broker, epoch);
    }

    @Override
    public void opened(BrokerKey broker, Epoch epoch, long connection, ChannelProbe probe) {
        opened.add(new Opened(broker, epoch, connection));
        service.opened(broker, epoch, connection, probe);
    }

    @Override
    public void registeredOn(BrokerIdentity broker, long connection, ChannelProbe probe) {
        service.registeredOn(broker, connection, probe);
    }

    @Override
    public void unregisteredOn(BrokerIdentity broker, long connection) {
        service.unregisteredOn(broker, connection);
    }

    @Override
    public boolean hasRegisteredOn(BrokerIdentity broker, long connection) {
        return service.hasRegisteredOn(broker, connection);
    }

    @Override
    public void closed(long connection, CloseKind kind) {
        closed.add(new Closed(connection, kind));
        service.closed(connection, kind);
    }

    @Override
    public boolean isSuspect(BrokerKey broker, Epoch epoch, long timeoutMillis) {
        return suspects.contains(broker) || service.isSuspect(broker, epoch, timeoutMillis);
    }

    @Override
    public BrokerLiveness describe(BrokerKey broker, Epoch epoch) {
        return service.describe(broker, epoch);
    }
}

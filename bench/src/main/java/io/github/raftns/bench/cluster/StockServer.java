package io.github.raftns.bench.cluster;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.traffic.FirstAnswer;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs several unmodified NameServers of one release, which know nothing of each other. */
final class StockServer extends Server {
    private final List<StockNameServer> servers;
    private final List<HostPort> controllers;

    StockServer(Lab lab, List<StockNameServer> servers, List<HostPort> controllers) {
        super(lab);
        this.controllers = controllers;
        this.servers = servers;
    }

    @Override
    public List<HostPort> addresses() {
        return servers.stream().map(StockNameServer::address).toList();
    }

    @Override
    List<RestartableProcess> processes() {
        return servers.stream().map(StockNameServer::process).toList();
    }

    @Override
    List<Path> homes() {
        return servers.stream().map(StockNameServer::home).toList();
    }

    @Override
    public Optional<Counters> counters() {
        return Optional.empty();
    }

    @Override
    public boolean keepsRoutes() {
        return false;
    }

    /** Sends what {@code mqadmin wipeWritePerm} sends. */
    @Override
    public void drain(String brokerName, List<HostPort> reachable) {
        for (HostPort address : reachable) {
            request(address, RequestCode.WIPE_WRITE_PERMISSION, Map.of("brokerName", brokerName), new byte[0]);
        }
    }

    @Override
    public boolean hasNewLeader() {
        return false;
    }

    /** Restarts the last server. Any answer counts, because stock has forgotten its brokers. */
    @Override
    public Duration restart(String topic) throws InterruptedException {
        StockNameServer last = servers.get(servers.size() - 1);
        last.process().kill();
        last.process().restart();
        return FirstAnswer.of(last.address(), topic, answer -> true, READY_TIMEOUT);
    }

    @Override
    public List<HostPort> controllers() {
        return controllers;
    }

    @Override
    public int leadingController() {
        return controllers.indexOf(await("a leading controller")
                .atMost(READY_TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> ControlledGroup.leaderAt(controllers.get(0)), Optional::isPresent)
                .orElseThrow());
    }
}

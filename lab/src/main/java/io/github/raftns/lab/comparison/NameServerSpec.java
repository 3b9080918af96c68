package io.github.raftns.lab.comparison;

import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.rpc.model.HostPort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Collects how {@link NameServers} of either kind are to run, and starts them. By default it is one on loopback. */
public final class NameServerSpec {
    private final Optional<StockRelease> stockRelease;
    private final Map<String, String> settings = new TreeMap<>();
    private List<NodePlace> places = List.of(NodePlace.LOOPBACK);
    private List<String> flags = List.of();
    private Optional<String> classPath = Optional.empty();
    private boolean withControllers;

    private NameServerSpec(Optional<StockRelease> stockRelease) {
        this.stockRelease = stockRelease;
    }

    public static NameServerSpec stock(StockRelease release) {
        return new NameServerSpec(Optional.of(release));
    }

    public static NameServerSpec raftns() {
        return new NameServerSpec(Optional.empty());
    }

    public NameServerSpec count(int count) {
        return at(Collections.nCopies(count, NodePlace.LOOPBACK));
    }

    public NameServerSpec at(List<NodePlace> onePerServer) {
        places = onePerServer;
        return this;
    }

    public NameServerSpec with(Map<String, String> more) {
        settings.putAll(more);
        return this;
    }

    /** Says whether they also elect the masters of brokers. Stock's controllers then form one DLedger group. */
    public NameServerSpec withControllers(boolean enabled) {
        withControllers = enabled;
        return this;
    }

    /** These JVM flags override the lab's. */
    public NameServerSpec withFlags(List<String> jvmFlags) {
        flags = jvmFlags;
        return this;
    }

    /** Takes other jars than those of the stock release or of this JVM. */
    public NameServerSpec from(String otherClassPath) {
        classPath = Optional.of(otherClassPath);
        return this;
    }

    /** Does not wait. */
    public NameServers start(Lab lab) throws InterruptedException {
        Map<String, String> all = new TreeMap<>(settings);
        all.putAll(withControllers ? RaftnsNode.WITH_CONTROLLER : Map.of());
        if (stockRelease.isPresent()) {
            return startStock(lab, stockRelease.get(), all);
        }
        RaftnsCluster cluster = RaftnsCluster.start(
                lab, places, new ReadyzLeaderLookup(), all, flags, classPath.orElseGet(TestJvm::classPath));
        return new NameServers(
                lab, List.of(), Optional.of(cluster), withControllers ? cluster.controllers() : List.of());
    }

    private NameServers startStock(Lab lab, StockRelease release, Map<String, String> common)
            throws InterruptedException {
        List<HostPort> controllers = places.stream()
                .filter(place -> withControllers)
                .map(place -> new HostPort(place.host(), lab.freePort()))
                .toList();
        String peers = IntStream.range(0, controllers.size())
                .mapToObj(i -> "n" + i + "-" + controllers.get(i))
                .collect(Collectors.joining(";"));
        String jars = classPath.isPresent() ? classPath.get() : release.classPath();
        List<StockNameServer> servers = new ArrayList<>();
        for (NodePlace place : places) {
            Map<String, String> own = new TreeMap<>(common);
            own.put("bindAddress", place.host());
            if (withControllers) {
                own.put("controllerDLegerGroup", "controllers");
                own.put("controllerDLegerPeers", peers);
                own.put("controllerDLegerSelfId", "n" + servers.size());
                own.put("controllerStorePath", "controller");
                own.put("mappedFileSize", "16777216");
            }
            servers.add(StockNameServer.start(lab, release, flags, jars, place.wrapper(), own));
        }
        return new NameServers(lab, servers, Optional.empty(), controllers);
    }
}

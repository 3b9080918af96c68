package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.rpc.model.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs unmodified NameServers whose embedded controllers form one DLedger group. Owned by the test thread.
 *
 * @param controllers the controller address of each NameServer, in the same order
 */
public record EmbeddedControllers(List<StockNameServer> nameServers, List<HostPort> controllers) {
    /** Starts one at each place, with more keys in their files and more flags of their JVMs; does not wait. */
    public static EmbeddedControllers start(
            Lab lab, StockRelease release, List<NodePlace> places, Map<String, String> more, List<String> flags)
            throws InterruptedException {
        List<HostPort> controllers = places.stream()
                .map(place -> new HostPort(place.host(), lab.freePort()))
                .toList();
        String peers = IntStream.range(0, places.size())
                .mapToObj(i -> "n" + i + "-" + controllers.get(i))
                .collect(Collectors.joining(";"));
        List<StockNameServer> nameServers = new ArrayList<>();
        for (int i = 0; i < places.size(); i++) {
            Map<String, String> properties = new TreeMap<>(more);
            properties.put("bindAddress", places.get(i).host());
            properties.put("enableControllerInNamesrv", "true");
            properties.put("controllerDLegerGroup", "controllers");
            properties.put("controllerDLegerPeers", peers);
            properties.put("controllerDLegerSelfId", "n" + i);
            properties.put(
                    "controllerStorePath", lab.directory("controller-n" + i).toString());
            properties.put("mappedFileSize", "16777216");
            nameServers.add(StockNameServer.start(
                    lab, release, flags, release.classPath(), places.get(i).wrapper(), properties));
        }
        return new EmbeddedControllers(List.copyOf(nameServers), controllers);
    }
}

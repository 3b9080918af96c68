package io.github.raftns.cli.topics;

import io.github.raftns.rpc.inspect.OuterAddressText;
import io.github.raftns.rpc.inspect.TopicSpread;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.message.RouteGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds reasons why the target of {@code spread} could accept messages that it never delivers, each with advice. */
final class DeliveryObstacles {
    private DeliveryObstacles() {}

    /** @param replica names the target's master or one of its slaves, which may be elected or serve reads */
    static List<String> inSettings(
            SpreadRequest request, BrokerSettings source, String replica, BrokerSettings target) {
        List<String> obstacles = new ArrayList<>();
        for (DeliverySetting setting : DeliverySetting.values()) {
            Optional<String> wanted = setting.valueIn(source);
            Optional<String> present = setting.valueIn(target);
            if (!request.ignoredSettings().contains(setting)
                    && wanted.isPresent()
                    && present.isPresent()
                    && setting.isWorse(present.get(), wanted.get())) {
                obstacles.add(setting + " is '" + wanted.get() + "' on " + request.source() + ", but '" + present.get()
                        + "' on " + replica + ", where " + setting.effect
                        + "; change that broker's file and restart it, or add"
                        + TopicSpread.option("ignore-setting", setting.toString()));
            }
        }
        return obstacles;
    }

    /**
     * A consumer that keeps its own offsets starts a new queue at its end, so it must find the queue while that is
     * empty.
     */
    static Optional<String> inGroups(SpreadRequest request, SpreadFacts.Master source, Set<String> connected) {
        List<String> stopped = source.consumers()
                .groupsWithOwnOffsets(source.topics().keySet())
                .filter(group ->
                        !connected.contains(group) && !request.excludedGroups().contains(group))
                .toList();
        return stopped.isEmpty() || request.ignoresStoppedGroups()
                ? Optional.empty()
                : Optional.of("these groups keep their own offsets, as broadcasting ones do, and are stopped,"
                        + " so they would skip the first messages of the new queues: " + Phrases.some(stopped)
                        + "; start them, or add --ignore-stopped-groups if they are retired"
                        + " or read none of the copied topics");
    }

    static List<String> inAddresses(SpreadRequest request, RouteGroup target, OuterAddresses outer) {
        if (outer.isEmpty() || request.ignoresOuterAddresses()) {
            return List.of();
        }
        return target.addresses().values().stream()
                .filter(address -> outer.find(target.name(), address).isEmpty())
                .map(address -> target.name() + " at " + address
                        + " has no outer address, so outer clients could not reach it; add --ignore-outer-addresses, or run: "
                        + OuterAddressText.command("set", target.name(), address) + " <HOST:PORT>")
                .toList();
    }
}

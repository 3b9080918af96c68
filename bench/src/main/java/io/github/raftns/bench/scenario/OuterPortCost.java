package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the CPU time of pipelined lookups at the outer port against those at the main port of the same node. Every
 * broker has an outer address. The ports take turns, and each short round gives a ratio of its own.
 */
public final class OuterPortCost implements Scenario {
    private static final int ROUNDS_FACTOR = 5;

    private final Topics topics;

    public OuterPortCost(Topics topics) {
        this.topics = topics;
    }

    @Override
    public String name() {
        return "lookup-outer-port";
    }

    @Override
    public String title() {
        return "pipelined lookup at the outer port, " + topics;
    }

    @Override
    public Rounds run(Setup setup) throws InterruptedException {
        List<Figures> rounds = new ArrayList<>();
        try (Resources resources = new Resources()) {
            Server server = resources.add(
                    setup.launcher().raftns(name(), RequestScenario.HEAP, RaftnsNode.WITH_OUTER_PORT), Server::close);
            CpuMeter meter = CpuMeter.withoutCompilers(server);
            Lookups lookups = new Lookups(name(), topics, false);
            RequestScenario.Trial main = lookups.prepare(server, meter, resources);
            storeOuterAddresses(server);
            RequestScenario.Trial outer = lookups.connect(server.outerAddress(), meter, resources);
            setup.progress().println("  warming up ...");
            main.measure(setup.pace().warmUp());
            outer.measure(setup.pace().warmUp());
            Setup longer = setup.withMoreRounds(ROUNDS_FACTOR);
            Duration each = setup.pace().each().dividedBy(2);
            for (int round = 1; round <= longer.pace().rounds(); round++) {
                double atMain = main.cpu(each);
                double atOuter = outer.cpu(each);
                rounds.add(longer.show(
                        Setup.OURS,
                        round,
                        Figures.NONE.with(Figure.CPU, atOuter).with(Figure.OUTER_RATIO, atOuter / atMain)));
            }
        }
        return new Rounds(List.of(), rounds);
    }

    /** The outer addresses are as long as the registered ones, so both ports send equally many bytes. */
    private void storeOuterAddresses(Server server) {
        try (NameServerClient client =
                NameServerClient.connect(server.addresses().get(0).toString())) {
            int number = 1;
            for (RouteGroup group : client.with(Freshness.linearizable())
                    .clusterInfo()
                    .value()
                    .groups()
                    .values()) {
                client.putKv(
                        OuterAddressMapping.NAMESPACE.value(),
                        OuterAddressMapping.key(group.name(), group.addresses().get(BrokerId.MASTER)),
                        "127.0.1." + number++ + ":30911");
            }
        }
        String route = Server.route(server.outerAddress(), topics.topic(0, 0));
        if (route.contains("127.0.0.1")) {
            throw new IllegalStateException("the outer port shows a registered address: " + route);
        }
    }
}

package io.github.raftns.namesrv.it;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.api.RouteWatch;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.client.registration.BrokerRegistration;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Optional;

/** Every common use of the client in one program, with all it imports: begin here, and take what you need. */
public final class Tour {
    private Tour() {}

    /** @param arguments where the cluster is, as {@code 127.0.0.1:9876;127.0.0.1:9877} */
    @SuppressWarnings("try") // the watch hears of changes by itself
    public static void main(String[] arguments) {
        try (NameServerClient client = NameServerClient.connect(arguments[0])) {
            BrokerProfile broker = BrokerProfile.of(new BrokerIdentity(
                    new ClusterName("DefaultCluster"),
                    new BrokerName("tour"),
                    BrokerId.MASTER,
                    new BrokerAddress("127.0.0.1:10911")));
            ReportedTopic topic = ReportedTopic.of(
                    new TopicConfig(new TopicName("TourTopic"), 8, 8, new Permission(6), 0)); // 4 read + 2 write
            try (RouteWatch watch = client.watch(List.of("TourTopic"), update -> print("changed: " + update.routes()));
                    BrokerRegistration registration = client.register(broker, List.of(), status -> print(status))) {
                registration.update(List.of(topic)).join(); // a node has acknowledged it
                Answer<Optional<Route>> found = client.lookup("TourTopic");
                print("found: " + found.value().orElseThrow().groups() + " at index "
                        + found.stamp().index());

                Stamp done = client.putKv("TOUR", "key", "value");
                print("read back: "
                        + client.with(Freshness.atLeast(done.index()))
                                .kv("TOUR", "key")
                                .value());
                client.deleteKv("TOUR", "key");
                client.deleteTopic("TourTopic");
            }
        }
    }

    @SuppressWarnings("SystemOut") // whoever runs it wants to see something
    private static void print(Object line) {
        System.out.println(line);
    }
}

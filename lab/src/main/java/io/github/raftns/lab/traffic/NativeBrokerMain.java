package io.github.raftns.lab.traffic;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.registration.BrokerProfile;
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
import java.util.concurrent.CountDownLatch;

/**
 * Runs as a child process that only keeps one broker registered through the native client. Arguments: where the cluster
 * is, the broker's address, its name. It has one topic of its name. Prints the state of the registration whenever that
 * changes, and never ends by itself.
 */
public final class NativeBrokerMain {
    private static final int QUEUES = 4;
    private static final int READ_AND_WRITE = 6;

    private NativeBrokerMain() {}

    public static void main(String[] args) throws InterruptedException {
        BrokerIdentity identity = new BrokerIdentity(
                new ClusterName("NativeCluster"), new BrokerName(args[2]), new BrokerId(0), new BrokerAddress(args[1]));
        TopicConfig topic = new TopicConfig(new TopicName(args[2]), QUEUES, QUEUES, new Permission(READ_AND_WRITE), 0);
        try (NameServerClient client = NameServerClient.connect(args[0])) {
            client.register(BrokerProfile.of(identity), List.of(ReportedTopic.of(topic)), System.out::println);
            new CountDownLatch(1).await();
        }
    }
}

package io.github.raftns.cli;

import io.github.raftns.cli.command.LogSetup;
import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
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
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Registers a broker and runs the usual commands of {@code ns}, while {@code bin/record-classes} has this JVM and that
 * of a new node record their classes. A JVM records only one run, so the commands share a process. Runs on the main
 * thread.
 */
final class NsTraining {
    /** Long enough for any request on a busy machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static final List<String> COMMANDS = List.of(
            "status --json",
            "brokers",
            "brokers --json",
            "topics list",
            "route orders",
            "events",
            "kv put training key value",
            "--help");

    private NsTraining() {}

    /** Takes the node's remoting address and its HTTP address. After a failure, the last line of output says why. */
    public static void main(String[] arguments) throws IOException {
        LogSetup.forCommands();
        String node = arguments[0];
        run(node, "status --wait --until leader --http " + arguments[1]);
        // The node dials the broker's address.
        try (ServerSocket port = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
                NameServerClient client =
                        NameServerClient.start(ClientOptions.of(node).withTimeout(TIMEOUT));
                BrokerRegistration registration = client.register(broker(port), List.of(), _ -> {})) {
            TopicConfig topic = new TopicConfig(new TopicName("orders"), 8, 8, new Permission(6), 0);
            registration.update(List.of(ReportedTopic.of(topic))).join();
            COMMANDS.forEach(command -> run(node, command));
        }
        System.exit(0);
    }

    private static BrokerProfile broker(ServerSocket port) {
        return BrokerProfile.of(new BrokerIdentity(
                new ClusterName("training"),
                new BrokerName("broker-a"),
                BrokerId.MASTER,
                new BrokerAddress("127.0.0.1:" + port.getLocalPort())));
    }

    private static void run(String node, String command) {
        String line = "--address " + node + " --timeout " + TIMEOUT.toSeconds() + "s " + command;
        PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
        int code = NsMain.run(new PrintWriter(Writer.nullWriter()), err, line.split(" ", -1));
        if (code != 0) {
            System.exit(code);
        }
    }
}

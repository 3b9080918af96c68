package io.github.raftns.lab.traffic;

import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.ListMembers;
import io.github.raftns.rpc.wire.TransferLeader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Sends administration requests to the HTTP port of one node. Unlike {@code ns}, it is cheap enough to poll with. */
public final class AdminEndpoint {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);

    private final HttpClient http;
    private final URI uri;
    private final Path tokenFile;

    /** @param tokenFile the node's {@code admin-token} */
    public AdminEndpoint(HttpClient http, URI uri, Path tokenFile) {
        this.http = http;
        this.uri = uri;
        this.tokenFile = tokenFile;
    }

    /** Returns the members as the leader knows them, or as this node does if there is no leader. */
    public ClusterSummary members() throws IOException, InterruptedException {
        return send(AdminRequest.newBuilder().setListMembers(ListMembers.getDefaultInstance()))
                .getCluster();
    }

    /** Repeats the request until that node leads. */
    public void transferLeader(String nodeId, Duration timeout) {
        TransferLeader transfer = TransferLeader.newBuilder().setNodeId(nodeId).build();
        await("the transfer of leadership to node " + nodeId)
                .atMost(timeout)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    AdminReply reply = send(AdminRequest.newBuilder().setTransferLeader(transfer));
                    if (reply.getResult() != AdminResult.DONE) {
                        throw new AssertionError(reply.getResult() + ": " + reply.getMessage());
                    }
                });
    }

    private AdminReply send(AdminRequest.Builder command) throws IOException, InterruptedException {
        if (Files.exists(tokenFile)) {
            command.setToken(Files.readString(tokenFile).strip());
        }
        HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(REQUEST_TIMEOUT)
                .header("Content-Type", "application/x-protobuf")
                .POST(HttpRequest.BodyPublishers.ofByteArray(command.build().toByteArray()))
                .build();
        HttpResponse<byte[]> response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() != 200) {
            throw new IOException(uri + " answered with status " + response.statusCode());
        }
        return AdminReply.parseFrom(response.body());
    }
}

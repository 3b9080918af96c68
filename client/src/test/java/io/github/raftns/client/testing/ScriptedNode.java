package io.github.raftns.client.testing;

import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.NodeStamp;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.wire.NodeMember;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A node that does what the test says: answers anything with its own id as the body, is slow, silent, behind, busy,
 * names leaders. How requests reach it is the business of {@link MemoryNet} or {@link SocketNode}. Any thread.
 */
public final class ScriptedNode {
    public final String id;
    public final HostPort address;

    /** From a request to its answer. */
    public volatile Duration delay = Duration.ZERO;
    /** Takes connections and requests, and says nothing: a process that was stopped. */
    public volatile boolean silent;
    /** Answers probes and nothing else. */
    public volatile boolean holding;
    /** Nobody listens. */
    public volatile boolean refusing;
    /** No connection comes about, and none fails: packets are dropped. */
    public volatile boolean blackHole;

    /** From a dial to its connection; only {@link MemoryNet} heeds it. */
    public volatile Duration connectDelay = Duration.ZERO;

    /** The history id. */
    public volatile String clusterId = "cluster-a";
    /** The value of {@code raft.clusterId}. If it is empty, the node reports its history id in its place. */
    public volatile String configuredClusterId = "";

    public volatile List<String> ancestors = List.of();
    public volatile boolean learner;
    public volatile long index = 10;
    public volatile long term = 3;
    /** {@code id@host:port}, empty for none. */
    public volatile String leader = "";

    public volatile long ageMillis;
    /** False: answers as a NameServer of stock does. */
    public volatile boolean stamping = true;

    public volatile List<ScriptedNode> members = List.of();

    /** What is answered to all but probes; before it is stamped. */
    public volatile Function<IncomingRequest, Response> script;

    /** All but probes. */
    public final Queue<IncomingRequest> requests = new ConcurrentLinkedQueue<>();

    /** Requests that it got while it said nothing. */
    public final AtomicInteger ignored = new AtomicInteger();

    public final Queue<IncomingRequest> probes = new ConcurrentLinkedQueue<>();

    public ScriptedNode(String id, HostPort address) {
        this.id = id;
        this.address = address;
        behave();
    }

    /** Makes some nodes a cluster that the first of them leads. */
    public static void cluster(ScriptedNode... nodes) {
        for (ScriptedNode node : nodes) {
            node.members = List.of(nodes);
            node.follow(nodes[0]);
        }
    }

    public String name() {
        return id + "@" + address;
    }

    public void follow(ScriptedNode other) {
        leader = other.name();
        ageMillis = other == this ? 0 : 5;
    }

    /** As while nobody is elected. */
    public void loseLeader() {
        leader = "";
        ageMillis = 2_000;
    }

    public void answer(int code, String remark) {
        script = request -> Response.error(code, remark);
    }

    public void behave() {
        script = request -> Response.ok(EncodedBody.utf8(id));
        silent = false;
        holding = false;
        refusing = false;
        blackHole = false;
        delay = Duration.ZERO;
    }

    /** Whether this request will never be answered. */
    public boolean ignores(int code) {
        boolean ignores = silent || (holding && code != RequestCode.NODE_STATUS);
        if (ignores) {
            ignored.incrementAndGet();
        }
        return ignores;
    }

    /** Called by what carries the requests. */
    public Response take(IncomingRequest request) {
        if (request.code() == RequestCode.NODE_STATUS) {
            probes.add(request);
            return stamped(Response.ok(EncodedBody.owning(status().toByteArray())));
        }
        String cluster = request.extFields().get(ExtensionFields.CLUSTER);
        if (cluster != null && !cluster.equals(clusterId)) {
            return Response.error(ResponseCode.OTHER_CLUSTER, "this is " + clusterId);
        }
        requests.add(request);
        String read = request.extFields().get(ExtensionFields.READ);
        if (read != null && read.matches("\\d+") && Long.parseLong(read) > index) {
            return stamped(Response.error(ResponseCode.BEHIND, "at " + index));
        }
        return stamped(script.apply(request));
    }

    private Response stamped(Response response) {
        return !stamping
                ? response
                : response.stamped(new NodeStamp(new LogIndex(index), new Term(term), id, leader, ageMillis));
    }

    private NodeStatus status() {
        NodeStatus.Builder status = NodeStatus.newBuilder()
                .setClusterId(clusterId)
                .setConfiguredClusterId(configuredClusterId.isEmpty() ? clusterId : configuredClusterId)
                .addAllAncestorIds(ancestors)
                .setNodeId(id)
                .setRemotingAddress(address.toString())
                .setTerm(term)
                .setAppliedIndex(index);
        if (learner) {
            status.setRole("LEARNER");
        }
        for (ScriptedNode member : members) {
            status.addMembers(NodeMember.newBuilder()
                    .setNodeId(member.id)
                    .setRemotingAddress(member.address.toString())
                    .setNonVoter(member.learner));
        }
        return status.build();
    }

    @Override
    public String toString() {
        return name();
    }
}

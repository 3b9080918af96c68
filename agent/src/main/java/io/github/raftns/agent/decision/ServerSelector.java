package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.NameServers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps a client instance connected to the best NameServer that is known. It moves only to a server that is better than
 * the present one, so it stays where it is while no node has a leader, or none answers.
 *
 * <p>A wrong move does no harm, because the former connection stays open and its lookups still end. A connection is
 * closed only when two requests in a row got no reply within 3 s, which is how long the client's own lookups wait.
 */
final class ServerSelector implements PartController {
    final NameServers servers;
    private final PartContext part;
    private final BackgroundTask task;
    private List<String> listed = Collections.emptyList();
    private Optional<Connection> connectionToNode = Optional.empty();
    private volatile boolean noServerAnswers;

    ServerSelector(PartContext part) {
        Map<String, String> extensions = new HashMap<>();
        extensions.put("raftns", "1");
        extensions.put("raftnsAgent", AgentState.VERSION);
        this.servers = part.client.nameServers(extensions);
        this.part = part;
        this.task = part.task("connect to a NameServer");
    }

    @Override
    public void poll() {
        listed = servers.listed();
        connectionToNode = connection().filter(open -> stateOf(open.address()).isNode());
        if (!task.isIdle()) {
            return;
        }
        Optional<String> present = servers.chosen();
        // Clients 5.0 to 5.3.0 leave a server that is no longer listed only by closing the connection to it.
        Optional<String> valid = present.filter(listed::contains);
        ServerState state = valid.map(this::stateOf).orElse(ServerState.SILENT);
        noServerAnswers = state == ServerState.SILENT
                && !listed.isEmpty()
                && listed.stream().map(this::stateOf).allMatch(ServerState.SILENT::equals);
        Optional<String> better = betterThan(state, listed, this::stateOf);
        if (better.isPresent()) {
            String reason = state == ServerState.SILENT ? "does not answer" : "has no leader";
            task.start(() -> move(present, valid.isPresent() ? reason : "is no longer listed", better.get()));
        } else if (state.isGood() && !valid.flatMap(servers::connection).isPresent()) {
            task.start(() -> valid.flatMap(servers::connect).isPresent());
        }
    }

    /** The last connection stays known while it is open, so that its node learns that this part is off. */
    @Override
    public void stop() {
        noServerAnswers = false;
        connectionToNode = connectionToNode.filter(Connection::isOpen);
    }

    List<String> listed() {
        return listed;
    }

    /** Returns the connection that lookups use. */
    Optional<Connection> connection() {
        return servers.chosen().flatMap(servers::connection);
    }

    /** Returns the connection that lookups used at the last poll, if a raftns node answered on it. */
    Optional<Connection> connectionToNode() {
        return connectionToNode;
    }

    boolean noServerAnswers() {
        return noServerAnswers;
    }

    ServerState stateOf(String address) {
        // A server may answer only with TLS or only without, so the two kinds of instance cannot share a check.
        String key = servers.usesTls() ? "tls:" + address : address;
        return part.agent.servers.state(key, part.executor("check a NameServer"), last -> {
            ServerState state = ServerCheck.run(servers, address, last);
            return part.client.isRunning() ? state : ServerState.UNKNOWN;
        });
    }

    /** Picks at random, to spread the clients of a failed server. It asks about no server while the present one is good. */
    static Optional<String> betterThan(
            ServerState present, List<String> servers, Function<String, ServerState> states) {
        if (present.isGood() || present == ServerState.UNKNOWN) {
            return Optional.empty();
        }
        List<String> good = new ArrayList<>();
        List<String> withoutLeader = new ArrayList<>();
        for (String server : servers) {
            ServerState state = states.apply(server);
            if (state.isGood()) {
                good.add(server);
            } else if (state == ServerState.NO_LEADER) {
                withoutLeader.add(server);
            }
        }
        List<String> better = good.isEmpty() && present == ServerState.SILENT ? withoutLeader : good;
        Collections.shuffle(better);
        return better.stream().findFirst();
    }

    private boolean move(Optional<String> from, String reason, String to) {
        if (!servers.connect(to).isPresent()) {
            return false;
        }
        if (servers.choose(from, to) && from.isPresent() && !from.get().equals(to)) {
            part.agent.count(Metric.NAMESERVER_MOVES);
            part.log.write("moved from NameServer " + from.get() + ", which " + reason + ", to " + to + ".");
        }
        return true;
    }
}

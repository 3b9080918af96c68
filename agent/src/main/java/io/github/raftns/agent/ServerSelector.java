package io.github.raftns.agent;

import io.github.raftns.agent.stock.RemotingClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps a client instance connected to the best NameServer that is known. It moves only to a server that is better than
 * the present one, so it stays where it is while no node has a leader, or none answers.
 */
final class ServerSelector {
    private final RemotingClient remoting;
    private final Function<String, ServerState> states;
    private final BackgroundTask task;
    private final AgentLog log;
    private final Runnable countMove;

    private boolean noServerAnswers;

    ServerSelector(
            RemotingClient remoting,
            Function<String, ServerState> states,
            BackgroundTask task,
            AgentLog log,
            Runnable countMove) {
        this.remoting = remoting;
        this.states = states;
        this.task = task;
        this.log = log;
        this.countMove = countMove;
    }

    void poll() {
        if (!task.isIdle()) {
            return;
        }
        List<String> servers = remoting.servers();
        Optional<String> present = remoting.chosenServer();
        // Clients 5.0 to 5.3.0 leave a server that is no longer listed only by closing the connection to it.
        Optional<String> listed = present.filter(servers::contains);
        ServerState state = listed.map(states).orElse(ServerState.SILENT);
        noServerAnswers = state == ServerState.SILENT
                && !servers.isEmpty()
                && servers.stream().map(states).allMatch(ServerState.SILENT::equals);
        Optional<String> better = betterThan(state, servers, states);
        if (better.isPresent()) {
            String reason = state == ServerState.SILENT ? "does not answer" : "has no leader";
            task.start(() -> move(present, listed.isPresent() ? reason : "is no longer listed", better.get()));
        } else if (state.isGood() && !listed.flatMap(remoting::connection).isPresent()) {
            task.start(() -> listed.flatMap(remoting::connect).isPresent());
        }
    }

    boolean noServerAnswers() {
        return noServerAnswers;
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
        if (!remoting.connect(to).isPresent()) {
            return false;
        }
        if (remoting.chooseServer(from, to) && from.isPresent() && !from.get().equals(to)) {
            countMove.run();
            log.write("moved from NameServer " + from.get() + ", which " + reason + ", to " + to + ".");
        }
        return true;
    }
}

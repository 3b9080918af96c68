package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the addresses of a new member against those of the existing ones, without resolving any name. */
final class AddressRules {
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.[0-9]+){3}|::1");
    private static final Pattern HOST = Pattern.compile("[\\p{L}\\p{N}._:%-]{1,253}");
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");
    private static final Pattern LITERAL = Pattern.compile("[0-9]+(\\.[0-9]+){3}|.*:.*");

    private AddressRules() {}

    /** Returns why the member cannot be added at these addresses. */
    static Optional<String> conflict(Member added, Membership membership) {
        for (HostPort address : List.of(added.remoting(), added.raft())) {
            if (!HOST.matcher(address.host()).matches() || WILDCARDS.contains(address.host())) {
                return Optional.of("'" + Printable.excerpt(address.host())
                        + "' is not a host that other nodes can call; give the new node's name or address");
            }
        }
        if (added.remoting().equals(added.raft())) {
            return Optional.of("the remoting port and the Raft port are both "
                    + added.raft().port() + "; they must differ");
        }
        return membership.members().stream()
                .flatMap(row -> conflict(added, row.addresses()).stream())
                .findFirst();
    }

    private static Optional<String> conflict(Member added, Member existing) {
        List<HostPort> taken = List.of(existing.remoting(), existing.raft());
        if (taken.contains(added.remoting()) || taken.contains(added.raft())) {
            return Optional.of("member " + existing + " has one of these addresses; remove it first, or choose others");
        }
        String host = added.raft().host();
        if (isLoopback(existing.raft().host()) && LITERAL.matcher(host).matches() && !isLoopback(host)) {
            return Optional.of("a node at " + host + " cannot reach member " + existing
                    + "; first restart that member with an address of its host in its raft.peers");
        }
        return Optional.empty();
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }
}

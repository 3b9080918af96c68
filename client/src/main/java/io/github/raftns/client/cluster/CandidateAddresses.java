package io.github.raftns.client.cluster;

import io.github.raftns.client.api.Member;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.rpc.model.HostPort;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which addresses the client uses. The cluster's own member list wins: an address that belongs to no member is
 * dropped, whatever the address source says. An address that works is kept for its member even if the member advertises
 * another, which clients may be unable to reach. While no node responds, every known address is tried.
 */
final class CandidateAddresses {
    private CandidateAddresses() {}

    /**
     * @param members the members that the cluster reports; empty while they are unknown
     * @param source the latest addresses from the address source
     * @param nonMembers addresses that were found to belong to no member
     * @param nodes the nodes that the client uses now
     */
    static Set<HostPort> of(
            List<Member> members, List<HostPort> source, Set<HostPort> nonMembers, Collection<Node> nodes) {
        Set<HostPort> wanted = new LinkedHashSet<>();
        if (members.isEmpty() || nodes.stream().noneMatch(CandidateAddresses::answers)) {
            wanted.addAll(source);
            members.forEach(member -> wanted.add(member.address()));
            return wanted;
        }
        boolean allAnswer = true;
        for (Member member : members) {
            Optional<Node> proven = nodes.stream()
                    .filter(node -> node.id().equals(member.id()) && answers(node))
                    .findFirst();
            wanted.add(proven.map(Node::address).orElse(member.address()));
            allAnswer &= proven.isPresent();
        }
        if (!allAnswer) {
            // the source may have another address for a member whose advertised address is unreachable
            source.stream().filter(address -> !nonMembers.contains(address)).forEach(wanted::add);
        }
        return wanted;
    }

    /** Whether the node responded to its latest request. */
    static boolean answers(Node node) {
        return node.health().isBetterThan(NodeHealth.SILENT) && node.health() != NodeHealth.NEW;
    }
}

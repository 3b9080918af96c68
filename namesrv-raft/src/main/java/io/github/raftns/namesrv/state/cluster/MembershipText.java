package io.github.raftns.namesrv.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes a change of the membership in words, for the history of events. Stateless. */
public final class MembershipText {
    private MembershipText() {}

    public static String of(Membership before, Membership after) {
        List<String> changes = new ArrayList<>();
        for (ClusterMember member : after.members()) {
            String node = "node " + member.id();
            before.member(member.id())
                    .map(former -> differences(former, member))
                    .orElseGet(
                            () -> List.of("was added at " + member.addresses().remoting() + " as a " + role(member)))
                    .forEach(change -> changes.add(node + " " + change));
        }
        before.members().stream()
                .filter(member -> after.member(member.id()).isEmpty())
                .forEach(member -> changes.add("node " + member.id() + " was removed"));
        if (after.featureLevel() != before.featureLevel()) {
            changes.add("the feature level is now " + after.featureLevel());
        }
        if (after.established() && !before.established()) {
            changes.add("a majority has joined, so the nodes serve");
        }
        return String.join("; ", changes);
    }

    private static List<String> differences(ClusterMember before, ClusterMember after) {
        List<String> changes = new ArrayList<>();
        if (!after.addresses().equals(before.addresses())) {
            changes.add("moved to " + after.addresses().remoting() + " with Raft at "
                    + after.addresses().raft());
        }
        if (after.role() != before.role()) {
            changes.add("is to become a " + role(after));
        }
        if (!after.admission().equals(before.admission())) {
            changes.add(before.admission().isEmpty() ? "joined" : "joined again with new data");
        }
        if (after.leaving() && !before.leaving()) {
            changes.add("is being removed");
        }
        return changes;
    }

    private static String role(ClusterMember member) {
        return member.role().name().toLowerCase(Locale.ROOT);
    }
}

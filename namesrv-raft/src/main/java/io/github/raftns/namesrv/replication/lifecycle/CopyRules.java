package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.Member;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a node that runs on a copy of a data directory, as in a rehearsal, out of the original's cluster. Both are the
 * same Raft peer, so only the address tells them apart. A member is not moved while its recorded address answers.
 */
final class CopyRules {
    private CopyRules() {}

    /**
     * Returns whether a report comes from a copy: a member that is not at its recorded address, and either its original
     * still answers there or it runs no runtime, as after it has found itself to be a copy.
     *
     * @param all the reports of a round, this node's included
     */
    static boolean isCopy(NodeReport report, NodeReport self, List<NodeReport> all) {
        return isAway(report, self)
                && (report.raft().isEmpty() || originalOf(report, self, all).isPresent());
    }

    /**
     * Returns why this node is a copy: it is not at its recorded address, and the original of this node, or of one in
     * its {@code raft.peers}, still answers.
     */
    static Optional<String> whySelfIsCopy(NodeReport self, List<NodeReport> all, List<Member> listed) {
        if (!isAway(self, self)) {
            return Optional.empty();
        }
        return all.stream()
                .filter(report -> isAway(report, self) && (report.equals(self) || listed.contains(report.node())))
                .flatMap(copy -> originalOf(copy, self, all).stream())
                .findFirst()
                .map(original -> "the data directory is a copy from a running cluster, whose node " + original.id()
                        + " answers at " + original.node().raft()
                        + ". For a second cluster, take a backup with \"ns backup\" and restore it into empty directories"
                        + " with raft.restoreFrom. To move the node, stop the original and then restart this one");
    }

    private static boolean isAway(NodeReport report, NodeReport self) {
        return report.peer().filter(self.membership()::admits).isPresent() && !self.hasRecorded(report);
    }

    private static Optional<NodeReport> originalOf(NodeReport copy, NodeReport self, List<NodeReport> all) {
        return all.stream()
                .filter(other -> other.id().equals(copy.id())
                        && other.disk().incarnation().equals(copy.disk().incarnation())
                        && self.hasRecorded(other))
                .findFirst();
    }
}

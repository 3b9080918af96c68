package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.Member;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the copy of a directory that runs at another address, as for a rehearsal, apart from its original. Both are the
 * same Raft peer, so only the address tells them apart: a member is not moved while it answers at its recorded one.
 */
final class CopyRules {
    private CopyRules() {}

    /**
     * Returns whether a report is that of a member away from its recorded address which has not moved: it still answers
     * there, or has no runtime here, as a copy that has recognised itself.
     *
     * @param all the reports of a round, this node's included
     */
    static boolean isCopy(NodeReport report, NodeReport self, List<NodeReport> all) {
        return isAway(report, self)
                && (report.raft().isEmpty() || originalOf(report, self, all).isPresent());
    }

    /** Returns why this node must take itself for a copy: it is away, and it or a node that it lists has an original. */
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

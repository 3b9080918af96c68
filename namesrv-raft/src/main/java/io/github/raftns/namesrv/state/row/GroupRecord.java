package io.github.raftns.namesrv.state.row;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Objects;

/**
 * Holds the stored row of one broker name. It exists while the name has replicas, tombstones or a mask.
 *
 * @param cluster the cluster of the first replica; it stays when replicas of another cluster join, as in stock
 * @param revision index of the last entry that changed any row of this name; the base of differences
 * @param mask null when write permission is as reported
 * @param masterUnregistered whether the last master unregistered, so that the next one is a new process
 * @param hasFormerTopics whether the master is a new process that may lack some of the name's topics, and has not shown
 *     a whole table yet
 * @param followsMaster whether a master has begun a registration epoch at feature level 2 or later. From then on the
 *     topics that operators put are pinned, so any other topic can be removed when the master's tables omit it
 */
public record GroupRecord(
        BrokerName name,
        ClusterName cluster,
        LogIndex revision,
        Mask mask,
        boolean masterUnregistered,
        boolean hasFormerTopics,
        boolean followsMaster) {
    public GroupRecord {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(revision, "revision");
    }

    /** Creates a row whose three flags are false. */
    public GroupRecord(BrokerName name, ClusterName cluster, LogIndex revision, Mask mask) {
        this(name, cluster, revision, mask, false, false, false);
    }

    /**
     * Describes a wipe or a drain, which removes the write permission from all topics of the broker name.
     *
     * @param since index of the entry that set the mask
     * @param sinceMillis wall clock of the leader then, for display only
     * @param drained whether it is a drain, which only an administrator ends; a wipe also ends with a restart
     */
    public record Mask(LogIndex since, long sinceMillis, boolean drained) {
        public Mask {
            Objects.requireNonNull(since, "since");
        }
    }
}

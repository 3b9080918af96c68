package io.github.raftns.namesrv.state.row;

import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Objects;

/**
 * Holds the stored row of one registered broker. It exists exactly as long as the broker is registered.
 *
 * @param cluster the cluster this replica registered for, which may differ from its group's
 * @param epoch index of the entry that created this registration
 * @param dataVersion of the last completely applied registration, {@link DataVersion#INITIAL} before one
 * @param haServerAddress null when not reported
 * @param heartbeatTimeoutMillis 0 when not reported
 * @param zone null when not reported
 * @param registeredAtMillis the leader's wall clock when the epoch began; the state machine decides nothing by it
 * @param fence null unless the broker is fenced; a broker without a fence is called <em>live</em>
 */
public record ReplicaRecord(
        BrokerKey key,
        ClusterName cluster,
        BrokerAddress address,
        Epoch epoch,
        DataVersion dataVersion,
        String haServerAddress,
        long heartbeatTimeoutMillis,
        ActingMaster actingMaster,
        String zone,
        FilterServers filterServers,
        long registeredAtMillis,
        Fence fence) {
    public ReplicaRecord {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(address, "address");
        Objects.requireNonNull(epoch, "epoch");
        Objects.requireNonNull(dataVersion, "dataVersion");
        Objects.requireNonNull(actingMaster, "actingMaster");
        Objects.requireNonNull(filterServers, "filterServers");
    }

    /** Creates the row of a broker that is not fenced. */
    public ReplicaRecord(
            BrokerKey key,
            ClusterName cluster,
            BrokerAddress address,
            Epoch epoch,
            DataVersion dataVersion,
            String haServerAddress,
            long heartbeatTimeoutMillis,
            ActingMaster actingMaster,
            String zone,
            FilterServers filterServers,
            long registeredAtMillis) {
        this(
                key,
                cluster,
                address,
                epoch,
                dataVersion,
                haServerAddress,
                heartbeatTimeoutMillis,
                actingMaster,
                zone,
                filterServers,
                registeredAtMillis,
                null);
    }

    public boolean isFenced() {
        return fence != null;
    }

    /** Returns whether it is fenced for its silence alone, so that stock would still route to it. */
    public boolean isFencedForSilence() {
        return fence != null && fence.cause() == FenceCause.MERELY_SILENT;
    }

    /** Returns whether it is fenced because it seems to be gone, so that no route shows it. */
    public boolean isFencedAsGone() {
        return fence != null && fence.cause() == FenceCause.SEEMS_GONE;
    }

    /**
     * Returns whether no slave may act in its place yet: it is live, or it is merely silent and a master or a slave that
     * may act as one. Stock waits for the end of its lease too. Two replicas that act at once both deliver the scheduled
     * messages.
     */
    public boolean keepsItsRole() {
        return !isFenced() || (isFencedForSilence() && (key.id().isMaster() || actingMaster == ActingMaster.ENABLED));
    }

    /** Returns a copy with this fence, or without a fence if it is null. */
    public ReplicaRecord withFence(Fence changed) {
        return with(dataVersion, changed);
    }

    public ReplicaRecord withoutDataVersion() {
        return with(DataVersion.INITIAL, fence);
    }

    private ReplicaRecord with(DataVersion newVersion, Fence newFence) {
        return new ReplicaRecord(
                key,
                cluster,
                address,
                epoch,
                newVersion,
                haServerAddress,
                heartbeatTimeoutMillis,
                actingMaster,
                zone,
                filterServers,
                registeredAtMillis,
                newFence);
    }

    public BrokerIdentity identity() {
        return new BrokerIdentity(cluster, key.name(), key.id(), address);
    }

    /**
     * Describes the fence of a broker that stays registered. The {@link FenceCause} decides how routes show the broker.
     *
     * @param since index of the entry that fenced it
     * @param sinceMillis wall clock of the leader then, for display only
     */
    public record Fence(LogIndex since, long sinceMillis, FenceCause cause) {
        public Fence {
            Objects.requireNonNull(since, "since");
            Objects.requireNonNull(cause, "cause");
        }
    }
}

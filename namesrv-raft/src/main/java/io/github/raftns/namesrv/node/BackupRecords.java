package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.replication.lifecycle.AdminReplies;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.BackupItems;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * Records when the cluster was last backed up and whether backups are expected, and reads both for the metrics. The
 * records are {@link BackupItems}, so all nodes have them, and a node of 0.7.0 applies them too. Any thread; no method
 * blocks.
 */
final class BackupRecords {
    /** A daily job may start late, and may be repeated a few times. */
    private static final Duration DAILY_MAX_AGE = Duration.ofHours(26);

    private final String clusterId;
    private final Optional<Duration> configuredMaxAge;
    private final RouteViewHolder views;
    private final WriteSubmitter submitter;
    private final WallClock clock;

    BackupRecords(
            UUID clusterId,
            Optional<Duration> configuredMaxAge,
            RouteViewHolder views,
            WriteSubmitter submitter,
            WallClock clock) {
        this.clusterId = clusterId.toString();
        this.configuredMaxAge = configuredMaxAge;
        this.views = views;
        this.submitter = submitter;
        this.clock = clock;
    }

    /** Records that a job takes backups regularly, whether or not its present attempt will succeed. */
    CompletionStage<AdminReply> expect() {
        return put(BackupItems.SCHEDULED, clusterId);
    }

    /** Records that {@code ns} has just verified a backup and synced it to its disk. */
    CompletionStage<AdminReply> recordWritten() {
        return put(BackupItems.LAST, clusterId + " " + Instant.ofEpochMilli(clock.millis()));
    }

    /**
     * Returns the age of the last backup, or -1 without one. A time in the future counts by its distance, so that a
     * record from a wrong clock does not pass for a fresh one until that time.
     */
    double ageSeconds() {
        try {
            return ownValue(BackupItems.LAST)
                    .map(time -> Duration.between(Instant.parse(time), Instant.ofEpochMilli(clock.millis())))
                    .map(age -> (double) age.abs().toSeconds())
                    .orElse(-1.0);
        } catch (DateTimeParseException overwritten) {
            return -1;
        }
    }

    /** Returns the age at which a backup is overdue, or 0 if none is expected. */
    double maxAgeSeconds() {
        return (double) configuredMaxAge
                .or(() -> ownValue(BackupItems.SCHEDULED).map(_ -> DAILY_MAX_AGE))
                .orElse(Duration.ZERO)
                .toSeconds();
    }

    /** Returns what follows this cluster's id in an item. */
    private Optional<String> ownValue(KvKey item) {
        return Optional.ofNullable(views.view().configuration().value(item))
                .map(KvValue::text)
                .filter(text -> text.startsWith(clusterId))
                .map(text -> text.substring(clusterId.length()).strip());
    }

    private CompletionStage<AdminReply> put(KvKey item, String value) {
        return submitter
                .submit(
                        new LeaderRequest.Direct(new PutKv(item, new KvValue(value))),
                        submitter.limits().adminTimeout())
                .thenApply(outcome -> switch (outcome) {
                    case Outcome.Success _ -> AdminReplies.of(AdminResult.DONE, "");
                    case Outcome.Refused refused -> AdminReplies.of(AdminResult.REFUSED, refused.detail());
                    case Outcome.NotLeader _, Outcome.Overloaded _, Outcome.Unknown _ ->
                        AdminReplies.of(AdminResult.UNAVAILABLE, "there is no leader, or it does not answer");
                });
    }
}

package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.leadership.HeartbeatReport;
import io.github.raftns.namesrv.leadership.HeartbeatReportResult;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.concurrent.CompletionStage;

/** The leader's side of liveness, for what comes from members. Any thread; never blocks. */
public interface LeaderLiveness {
    /** Takes a member's report in; accepted only while this node leads. */
    HeartbeatReportResult handleReport(HeartbeatReport report);

    /**
     * A sign of life: a registration of the broker reached this leader and was written, whatever becomes of the report
     * that tells of it.
     *
     * @param atNanos when it came, on this node's monotonic clock; its broker may have said it some time before
     */
    void registered(BrokerKey broker, Epoch epoch, long atNanos);

    /**
     * A sign of life now, and whether the registration stands after it (design D8): waits for a verdict that is already
     * on its way.
     *
     * @return {@code Unchanged}: it stands, with a full lease. {@code Refused}: it has gone. {@code NotLeader}: ask
     *     elsewhere. {@code
     *     Unknown}: nobody can say. Never completes exceptionally
     */
    CompletionStage<Outcome> confirm(BrokerKey broker, Epoch epoch);
}

package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.command.Tombstone;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a master's table that one node has delayed from undoing a newer one that came through another node. Within one
 * process, a table is <em>older</em> if its data version has a lower counter than the stored one and no later
 * timestamp. So a wiped store (lower counter, later timestamp) and a clock that was set back (higher counter, earlier
 * timestamp) both count as newer, as do chunks that share a version. Slaves are exempt, because they copy their
 * master's version over their own.
 *
 * <p>An older table may be a chunk or an update of one topic, which the newer one does not cover. So it still adds the
 * topics that the state lacks.
 *
 * <p>A broker that still reports the same older version after {@link #HOLD} is believed, since the stored one is then
 * that of another process. Confined to the controller's thread.
 */
final class DelayedTables {
    /** As long as a broker waits for a reply, and less than the 30 s between its registrations. */
    static final Duration HOLD = Registration.REPLY_TIMEOUT;

    private record Seen(DataVersion stored, DataVersion reported, long sinceNanos) {}

    private final Map<BrokerKey, Seen> older = new HashMap<>();

    /** Returns whether a registration that is not from a new process must be reduced to its {@link #additions}. */
    boolean isDelayed(RouteView view, RegistrationJob job) {
        BrokerIdentity broker = job.registration().broker();
        MemberRecord member = view.member(broker.key());
        DataVersion reported = job.registration().table().version();
        if (member == null
                || !member.identity().equals(broker)
                || !broker.id().isMaster()
                || !isOlder(reported, member.dataVersion(), job.arrival().nativeBroker())) {
            return false;
        }
        Seen seen = older.get(broker.key());
        if (seen == null
                || !seen.stored().equals(member.dataVersion())
                || !seen.reported().equals(reported)) {
            older.keySet().removeIf(key -> view.member(key) == null);
            seen = new Seen(member.dataVersion(), reported, job.enteredNanos());
            older.put(broker.key(), seen);
        }
        return job.enteredNanos() - seen.sinceNanos() < HOLD.toNanos();
    }

    /** The raftns client stamps all tables of one registration alike. A request without a body has no version. */
    private static boolean isOlder(DataVersion reported, DataVersion stored, boolean nativeBroker) {
        return reported.counter() < stored.counter()
                && reported.timestamp() <= stored.timestamp()
                && reported.stateVersion() <= stored.stateVersion()
                && (!nativeBroker || reported.timestamp() == stored.timestamp())
                && !reported.equals(DataVersion.INITIAL);
    }

    /** Returns the registration with the stored data version, and with only those topics that the state lacks. */
    static Registration additions(RouteView view, Registration older) {
        BrokerKey broker = older.broker().key();
        TopicTable table = older.table();
        List<ReportedTopic> lacking = table.topics().missingFrom(view.topicsOf(broker.name())).stream()
                .filter(topic -> {
                    Tombstone tombstone = view.tombstone(broker.name(), topic.name());
                    return tombstone == null || !tombstone.covers(broker.id(), table.version());
                })
                .toList();
        return older.withTable(new TopicTable(view.member(broker).dataVersion(), lacking, FilterServers.UNSAID));
    }
}

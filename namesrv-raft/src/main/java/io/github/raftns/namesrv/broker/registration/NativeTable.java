package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import java.util.Optional;

/**
 * Adds up the parts in which a native broker sends its topics. The broker says with each part how many topics it holds.
 * Its topics are the same while that number and the data version stay the same, so the table is complete once that many
 * distinct topics have arrived. Used by one thread at a time.
 */
final class NativeTable {
    private TopicSet reported = TopicSet.EMPTY;
    private DataVersion version; // null before the first part
    private long held;

    /** Adds a part that the view contains. If the table is now whole, returns the stored topics that it lacks. */
    Optional<TopicSet> add(RouteView view, Registration registration, Extensions extensions) {
        TopicTable part = registration.table();
        // The topic count is optional in the first part, which then has the whole table or no topic.
        if (extensions.topics() == null
                && (extensions.epoch() != null || part.topics().isEmpty())) {
            return Optional.empty();
        }
        long presentTopics = extensions.topics() == null ? part.topics().size() : extensions.topics();
        if (!part.version().equals(version) || presentTopics != held) {
            reported = TopicSet.EMPTY;
            version = part.version();
            held = presentTopics;
        }
        reported = part.topics().over(reported);
        if (reported.size() != held) {
            return Optional.empty();
        }
        BrokerKey broker = registration.broker().key();
        TopicSet omitted = view.topicsOf(broker.name()).missingFrom(reported);
        reported = TopicSet.EMPTY;
        // A table that was delayed lacks the topics that the broker has since reported through another node.
        return view.replica(broker).dataVersion().equals(version) ? Optional.of(omitted) : Optional.empty();
    }
}

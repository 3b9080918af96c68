package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds why brokers are fenced. The leader records its reason in the event of each fence. */
public final class FenceReasons {
    private final Map<LogIndex, String> recorded = new HashMap<>();

    /** Reads the history back to the oldest fence in the view, if there is one. */
    public FenceReasons(RouteView view, Supplier<EventHistory> events) {
        Optional<LogIndex> oldest = view.groups().stream()
                .flatMap(group -> group.replicas().values().stream())
                .filter(ReplicaRecord::isFenced)
                .map(broker -> broker.fence().since())
                .min(Comparator.naturalOrder());
        if (oldest.isPresent()) {
            try (EventHistory history = events.get()) {
                history.newestFirst(view.at().index())
                        .takeWhile(event -> event.index().compareTo(oldest.get()) >= 0)
                        .filter(event -> event.kind() == EventKind.BROKER_FENCED)
                        .forEach(event ->
                                recorded.put(event.index(), event.origin().reason()));
            }
        }
    }

    /** Returns the part of a sentence after "because". */
    public String of(ReplicaRecord.Fence fence) {
        return orByCause(recorded.getOrDefault(fence.since(), ""), fence);
    }

    /** Returns the reason, or a text for the fence's cause if the reason is empty, as when its event is gone. */
    static String orByCause(String reason, ReplicaRecord.Fence fence) {
        if (!reason.isEmpty()) {
            return reason;
        }
        return switch (fence.cause()) {
            case MERELY_SILENT -> "it is silent";
            case SEEMS_GONE -> "it seems to be gone";
        };
    }
}

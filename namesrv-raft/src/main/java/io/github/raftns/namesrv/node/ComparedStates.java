package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.apply.DigestHistory;
import io.github.raftns.namesrv.replication.leadership.StateAudit;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RowSource;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.store.HandleCount;
import io.github.raftns.store.StoreSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps the state as of each comparison entry, so that {@code ns verify --deep} can recompute the digests of a running
 * node's rows and view and compare them with other nodes'. It keeps a store snapshot and a view for at most four such
 * entries, each for one minute. The apply thread adds states, a timer drops them, and workers recompute.
 */
final class ComparedStates implements StateAudit, AutoCloseable {
    private static final int KEPT_MAX = 4;
    private static final Duration KEPT_FOR = Duration.ofMinutes(1);
    private static final int BUCKETS = 256;

    private final DigestHistory history;
    private final Timers timers;
    private final TreeMap<Long, Marked> kept = new TreeMap<>(); // guarded by this

    ComparedStates(DigestHistory history, Timers timers) {
        this.history = history;
        this.timers = timers;
    }

    /** The view holds the whole route table, so nothing may reference this after it has been dropped. */
    private record Marked(AppliedPoint point, StoreSnapshot rows, RowSource view, HandleCount handles) {}

    /** Keeps the state at a comparison entry. It owns {@code rows}, and closes them when the state is dropped. */
    void keep(AppliedPoint point, StoreSnapshot rows, RouteView view) {
        Marked marked =
                new Marked(point, rows, view.rows(), new HandleCount("the state at " + point.index(), rows::close));
        List<Marked> dropped = new ArrayList<>();
        synchronized (this) {
            Marked before = kept.put(point.index().value(), marked);
            if (before != null) {
                dropped.add(before);
            }
            while (kept.size() > KEPT_MAX) {
                dropped.add(kept.pollFirstEntry().getValue());
            }
        }
        dropped.forEach(one -> one.handles().close());
        HandleCount own = marked.handles();
        timers.after(KEPT_FOR, () -> drop(point.index().value(), own));
    }

    /** Releases every snapshot. One that a recount is using is released when that ends. */
    @Override
    public void close() {
        List<Marked> all;
        synchronized (this) {
            all = new ArrayList<>(kept.values());
            kept.clear();
        }
        all.forEach(one -> one.handles().close());
    }

    @Override
    public Optional<String> digestAt(long index) {
        return history.at(new LogIndex(index)).map(StateDigest::toString);
    }

    @Override
    public Range known() {
        return history.known();
    }

    @Override
    public Optional<Recount> recount(long index) {
        return using(index, marked -> {
            List<StateDigest> rows = StateRows.recountByBucket(marked.rows());
            List<StateDigest> view = viewBuckets(marked);
            return new Recount(
                    marked.point().digest().toString(),
                    StateRows.sum(rows).toString(),
                    StateRows.sum(view).toString(),
                    texts(rows),
                    texts(view));
        });
    }

    @Override
    public Optional<Bucket> bucket(long index, int bucket) {
        return using(index, marked -> {
            Map<String, Row> rows = new TreeMap<>();
            StateRows.forEachDigest(marked.rows(), (key, digest) -> {
                if (StateRows.bucketOf(digest) == bucket) {
                    String text = StateRows.keyText(key);
                    rows.put(text, new Row(text, digest.toString()));
                }
            });
            Map<String, Row> view = new TreeMap<>();
            forEachViewRow(marked, (key, digest) -> {
                if (StateRows.bucketOf(digest) == bucket) {
                    String text = key.get();
                    view.put(text, new Row(text, digest.toString()));
                }
            });
            return new Bucket(new ArrayList<>(rows.values()), new ArrayList<>(view.values()));
        });
    }

    private <R> Optional<R> using(long index, Function<Marked, R> count) {
        Marked marked;
        synchronized (this) {
            marked = kept.get(index);
            if (marked == null) {
                return Optional.empty();
            }
            marked.handles().acquire();
        }
        try {
            return Optional.of(count.apply(marked));
        } finally {
            marked.handles().release();
        }
    }

    private void drop(long index, HandleCount own) {
        synchronized (this) {
            Marked marked = kept.get(index);
            if (marked == null || marked.handles() != own) {
                return;
            }
            kept.remove(index);
        }
        own.close();
    }

    private static List<StateDigest> viewBuckets(Marked marked) {
        List<StateDigest> buckets = new ArrayList<>(Collections.nCopies(BUCKETS, StateDigest.EMPTY));
        forEachViewRow(marked, (key, digest) -> {
            int bucket = StateRows.bucketOf(digest);
            buckets.set(bucket, buckets.get(bucket).plus(digest));
        });
        return buckets;
    }

    /** Visits the key text and digest of each row that replies are made from. Events are read from the store. */
    private static void forEachViewRow(Marked marked, BiConsumer<Supplier<String>, StateDigest> visitor) {
        marked.view().forEach(put -> visitor.accept(() -> StateRows.keyText(put), StateRows.digestOf(put)));
        StateRows.forEachHistoryDigest(
                marked.rows(), (key, digest) -> visitor.accept(() -> StateRows.keyText(key), digest));
    }

    private static List<String> texts(List<StateDigest> digests) {
        return digests.stream().map(StateDigest::toString).toList();
    }
}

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
    private final TreeMap<Long, Compared> kept = new TreeMap<>(); // guarded by this

    ComparedStates(DigestHistory history, Timers timers) {
        this.history = history;
        this.timers = timers;
    }

    /** The view holds the whole route table, so nothing may reference this after it has been dropped. */
    private record Compared(AppliedPoint point, StoreSnapshot rows, RowSource view, HandleCount handles) {}

    /** Keeps the state at a comparison entry. It owns {@code rows}, and closes them when the state is dropped. */
    void keep(AppliedPoint point, StoreSnapshot rows, RouteView view) {
        Compared compared =
                new Compared(point, rows, view.rows(), new HandleCount("the state at " + point.index(), rows::close));
        List<Compared> dropped = new ArrayList<>();
        synchronized (this) {
            Compared before = kept.put(point.index().value(), compared);
            if (before != null) {
                dropped.add(before);
            }
            while (kept.size() > KEPT_MAX) {
                dropped.add(kept.pollFirstEntry().getValue());
            }
        }
        dropped.forEach(one -> one.handles().close());
        HandleCount own = compared.handles();
        timers.after(KEPT_FOR, () -> drop(point.index().value(), own));
    }

    /** Releases every snapshot. One that a recount is using is released when that ends. */
    @Override
    public void close() {
        List<Compared> all;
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
        return using(index, compared -> {
            List<StateDigest> rows = StateRows.recountByBucket(compared.rows());
            List<StateDigest> view = viewBuckets(compared);
            return new Recount(
                    compared.point().digest().toString(),
                    StateRows.sum(rows).toString(),
                    StateRows.sum(view).toString(),
                    texts(rows),
                    texts(view));
        });
    }

    @Override
    public Optional<Bucket> bucket(long index, int bucket) {
        return using(index, compared -> {
            Map<String, Row> rows = new TreeMap<>();
            StateRows.forEachDigest(compared.rows(), (key, digest) -> {
                if (StateRows.bucketOf(digest) == bucket) {
                    String text = StateRows.keyText(key);
                    rows.put(text, new Row(text, digest.toString()));
                }
            });
            Map<String, Row> view = new TreeMap<>();
            forEachViewRow(compared, (key, digest) -> {
                if (StateRows.bucketOf(digest) == bucket) {
                    String text = key.get();
                    view.put(text, new Row(text, digest.toString()));
                }
            });
            return new Bucket(new ArrayList<>(rows.values()), new ArrayList<>(view.values()));
        });
    }

    private <R> Optional<R> using(long index, Function<Compared, R> count) {
        Compared compared;
        synchronized (this) {
            compared = kept.get(index);
            if (compared == null) {
                return Optional.empty();
            }
            compared.handles().acquire();
        }
        try {
            return Optional.of(count.apply(compared));
        } finally {
            compared.handles().release();
        }
    }

    private void drop(long index, HandleCount own) {
        synchronized (this) {
            Compared compared = kept.get(index);
            if (compared == null || compared.handles() != own) {
                return;
            }
            kept.remove(index);
        }
        own.close();
    }

    private static List<StateDigest> viewBuckets(Compared compared) {
        List<StateDigest> buckets = new ArrayList<>(Collections.nCopies(BUCKETS, StateDigest.EMPTY));
        forEachViewRow(compared, (key, digest) -> {
            int bucket = StateRows.bucketOf(digest);
            buckets.set(bucket, buckets.get(bucket).plus(digest));
        });
        return buckets;
    }

    /** Visits the key text and digest of each row that replies are made from. Events are read from the store. */
    private static void forEachViewRow(Compared compared, BiConsumer<Supplier<String>, StateDigest> visitor) {
        compared.view().forEach(put -> visitor.accept(() -> StateRows.keyText(put), StateRows.digestOf(put)));
        StateRows.forEachHistoryDigest(
                compared.rows(), (key, digest) -> visitor.accept(() -> StateRows.keyText(key), digest));
    }

    private static List<String> texts(List<StateDigest> digests) {
        return digests.stream().map(StateDigest::toString).toList();
    }
}

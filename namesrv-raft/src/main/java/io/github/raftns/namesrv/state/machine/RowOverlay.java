package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.store.Reads;
import io.github.raftns.store.WriteBatch;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Buffers the writes of one batch over the store, so that each entry sees what earlier entries wrote. It keeps the
 * state digest and the {@link Totals} up to date with every write. Owned by the apply thread for the length of one
 * batch; never written to while it is being scanned.
 */
@SuppressWarnings("ReferenceEquality") // REMOVED is recognized by its identity
final class RowOverlay implements Reads {
    private static final byte[] REMOVED = new byte[0]; // compared by identity

    private final Reads below;
    private final TreeMap<byte[], byte[]> written = new TreeMap<>(Arrays::compareUnsigned);
    private final RowHash hash = new RowHash();
    private StateDigest digest;
    private Totals totals;

    /** @param totals the totals of the rows in {@code below} */
    RowOverlay(Reads below, StateDigest digest, Totals totals) {
        this.below = below;
        this.digest = digest;
        this.totals = totals;
    }

    StateDigest digest() {
        return digest;
    }

    /** Returns the totals, including the buffered writes. */
    Totals totals() {
        return totals;
    }

    @Override
    public byte[] get(byte[] key) {
        byte[] value = written.get(key);
        if (value == null) {
            return below.get(key);
        }
        return value == REMOVED ? null : value;
    }

    /** @return whether the row changed */
    boolean put(byte[] key, byte[] value) {
        return replace(key, get(key), value);
    }

    /** @return whether there was such a row */
    boolean remove(byte[] key) {
        return replace(key, get(key), null);
    }

    /**
     * Writes a row that the caller has read, and returns whether it changed.
     *
     * @param before what {@link #get} returns
     * @param after null removes the row
     */
    boolean replace(byte[] key, byte[] before, byte[] after) {
        if (Arrays.equals(before, after)) {
            return false;
        }
        if (before != null) {
            digest = digest.minus(hash.of(key, before));
            totals = totals.minus(key, before);
        }
        if (after != null) {
            digest = digest.plus(hash.of(key, after));
            totals = totals.plus(key, after);
        }
        written.put(key, after == null ? REMOVED : after);
        return true;
    }

    @Override
    public void scan(byte[] prefix, RowVisitor visitor) {
        new MergedScan(prefix, visitor).run();
    }

    /** Whether there is a row whose key starts with the prefix. */
    boolean any(byte[] prefix) {
        boolean[] found = {false};
        scan(prefix, (key, value) -> {
            found[0] = true;
            return false;
        });
        return found[0];
    }

    /** Returns the net effect of the batch, with one write for each row. */
    WriteBatch toWriteBatch() {
        WriteBatch batch = new WriteBatch();
        written.forEach((key, value) -> {
            if (value == REMOVED) {
                batch.delete(key);
            } else {
                batch.put(key, value);
            }
        });
        return batch;
    }

    /** Scans the store and the buffered writes (the upper layer) in key order. A buffered write hides a stored row. */
    private final class MergedScan {
        private final byte[] prefix;
        private final RowVisitor visitor;
        private final Iterator<Map.Entry<byte[], byte[]>> entries;
        private Map.Entry<byte[], byte[]> upper; // the next one of the upper layer, null after its last
        private boolean goOn = true;

        MergedScan(byte[] prefix, RowVisitor visitor) {
            this.prefix = prefix;
            this.visitor = visitor;
            this.entries = written.tailMap(prefix, true).entrySet().iterator();
            advance();
        }

        void run() {
            below.scan(prefix, (key, value) -> {
                boolean decidedAbove = visitUpperTo(key);
                if (goOn && !decidedAbove) {
                    goOn = visitor.visit(key, value);
                }
                return goOn;
            });
            while (goOn && upper != null) {
                visitUpper();
            }
        }

        /** @return whether the upper layer holds this very key */
        private boolean visitUpperTo(byte[] key) {
            while (goOn && upper != null) {
                int order = Arrays.compareUnsigned(upper.getKey(), key);
                if (order > 0) {
                    return false;
                }
                visitUpper();
                if (order == 0) {
                    return true;
                }
            }
            return false;
        }

        private void visitUpper() {
            Map.Entry<byte[], byte[]> entry = upper;
            advance();
            if (entry.getValue() != REMOVED) {
                goOn = visitor.visit(entry.getKey(), entry.getValue());
            }
        }

        private void advance() {
            upper = entries.hasNext() ? entries.next() : null;
            if (upper != null && !startsWith(upper.getKey(), prefix)) {
                upper = null;
            }
        }

        private static boolean startsWith(byte[] key, byte[] prefix) {
            return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
        }
    }
}

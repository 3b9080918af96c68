package io.github.raftns.namesrv.simulation.failover;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Models a broker's commit log and its file of epochs. As in a real one, nothing in them names the group. */
final class ModelLog {
    private final List<Integer> messages = new ArrayList<>();
    private final NavigableMap<Integer, Integer> epochStarts = new TreeMap<>();

    int size() {
        return messages.size();
    }

    int lastEpoch() {
        return epochStarts.isEmpty() ? -1 : epochStarts.lastKey();
    }

    BitSet messages() {
        BitSet all = new BitSet();
        messages.forEach(all::set);
        return all;
    }

    void append(int message) {
        messages.add(message);
    }

    /** Loses messages, as by a power cut or a deletion of files. */
    void keepFirst(int count) {
        messages.subList(count, size()).clear();
        epochStarts.values().removeIf(start -> start >= count);
    }

    /** A master that is given an epoch again moves that epoch's start. */
    void beginEpoch(int epoch) {
        epochStarts.tailMap(epoch, true).clear();
        epochStarts.put(epoch, size());
    }

    /**
     * Cuts this log back to the end of the last epoch that starts at the same offset in the other one, as a slave does
     * when it connects. Returns false if there is none, and the slave cannot copy.
     */
    boolean truncateFor(ModelLog source) {
        for (Map.Entry<Integer, Integer> epoch : epochStarts.descendingMap().entrySet()) {
            if (epoch.getValue().equals(source.epochStarts.get(epoch.getKey()))) {
                int shared = epoch.getKey();
                messages.subList(Math.min(endOf(shared), source.endOf(shared)), size())
                        .clear();
                epochStarts.tailMap(shared, false).clear();
                return true;
            }
        }
        return epochStarts.isEmpty();
    }

    void catchUpWith(ModelLog source) {
        if (source.size() >= size()) {
            messages.addAll(source.messages.subList(size(), source.size()));
            epochStarts.putAll(source.epochStarts.tailMap(lastEpoch(), false));
        }
    }

    private int endOf(int epoch) {
        Map.Entry<Integer, Integer> next = epochStarts.higherEntry(epoch);
        return next == null ? size() : next.getValue();
    }
}

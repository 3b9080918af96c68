package io.github.raftns.namesrv.server.console;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Counts the matches of a search, and keeps the first ones without sorting the others. */
final class FirstRows<T> {
    private final NavigableSet<T> rows;
    private final int limit;
    private int count;

    FirstRows(Comparator<T> order, int limit) {
        this.rows = new TreeSet<>(order);
        this.limit = limit;
    }

    void add(T match) {
        count++;
        if (rows.size() < limit) {
            rows.add(match);
        } else if (limit > 0 && rows.comparator().compare(match, rows.last()) < 0) {
            rows.add(match);
            rows.pollLast();
        }
    }

    int count() {
        return count;
    }

    List<T> rows() {
        return List.copyOf(rows);
    }
}

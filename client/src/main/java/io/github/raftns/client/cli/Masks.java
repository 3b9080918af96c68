package io.github.raftns.client.cli;

import io.github.raftns.rpc.wire.BrokerTable;
import io.github.raftns.rpc.wire.WriteMask;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Formats a write mask, which is a wiped write permission. A mask is easily forgotten, so its age is always shown. */
final class Masks {
    private Masks() {}

    /** {@code wiped 3 h ago (2026-01-01T00:00:00Z)}; empty when there is none. */
    static String text(long sinceMillis, long now) {
        return sinceMillis == 0
                ? ""
                : "wiped " + Ages.text(age(sinceMillis, now)) + " ago (" + since(sinceMillis) + ")";
    }

    /** Of names that have no broker at the moment: a mask waits for one. */
    static List<WriteMask> withoutBroker(BrokerTable table) {
        Set<String> present = new HashSet<>();
        table.getBrokersList().forEach(row -> present.add(row.getName()));
        return table.getMasksList().stream()
                .filter(mask -> !present.contains(mask.getBrokerName()))
                .toList();
    }

    static String since(long sinceMillis) {
        return Instant.ofEpochMilli(sinceMillis).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** The leader dated it by its clock and this is ours, so it may look younger than nothing. */
    static long age(long sinceMillis, long now) {
        return Math.max(0, now - sinceMillis);
    }
}

package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.WriteMask;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Formats a write mask, which is a wipe or a drain. A mask is easily forgotten, so its age is always shown. */
public final class Masks {
    private Masks() {}

    /** Returns a text such as {@code wiped 3 h ago (2026-01-01 08:00:00+08:00)}, or "" if there is no mask. */
    public static String text(WriteMask mask, long now) {
        long since = mask.getSinceMillis();
        return since == 0
                ? ""
                : (mask.getDrained() ? "drained " : "wiped ") + Ages.ago(since, now) + " (" + Ages.localTime(since)
                        + ")";
    }

    /**
     * Returns the write mask of a broker, whose time is 0 if there is none. The broker's row has only that time, so the
     * table's list of masks is needed to tell a drain from a wipe.
     */
    public static WriteMask of(BrokerRow row, RegisteredBrokers table) {
        return table.getMasksList().stream()
                .filter(mask -> mask.getBrokerName().equals(row.getName()))
                .findFirst()
                .orElseGet(() -> WriteMask.newBuilder()
                        .setSinceMillis(row.getMaskSinceMillis())
                        .build());
    }

    public static String undrainCommand(String broker) {
        return ShellText.command("ns undrain", broker);
    }

    /** Returns the masks of names that have no registered broker. They apply when one registers. */
    public static List<WriteMask> withoutBroker(RegisteredBrokers table) {
        Set<String> present = new HashSet<>();
        table.getBrokersList().forEach(row -> present.add(row.getName()));
        return table.getMasksList().stream()
                .filter(mask -> !present.contains(mask.getBrokerName()))
                .toList();
    }

    public static String since(long sinceMillis) {
        return Instant.ofEpochMilli(sinceMillis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}

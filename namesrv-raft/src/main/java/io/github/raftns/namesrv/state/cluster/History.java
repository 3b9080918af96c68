package io.github.raftns.namesrv.state.cluster;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Identifies one Raft log. A first start, a restore, a forced recovery and a migration each found a new history, whose
 * indexes, terms and sessions are unrelated to those of any other. The history of a format 1 directory has the id of
 * its cluster.
 *
 * @param id names the Raft group, so nodes of two histories cannot exchange entries
 * @param ancestors the histories whose state this one started from, newest first
 * @param replaced the ancestors that must end, because this history took over their nodes by a recovery or a migration;
 *     a restore replaces nothing
 */
public record History(UUID id, List<UUID> ancestors, List<UUID> replaced) {
    public History {
        Objects.requireNonNull(id, "id");
        ancestors = List.copyOf(ancestors);
        replaced = List.copyOf(replaced);
    }

    /** Returns a history that starts from an empty state. */
    public static History first(UUID id) {
        return new History(id, List.of(), List.of());
    }

    /** Returns a history that starts from a backup of another. */
    public static History restored(UUID id, UUID backedUp) {
        return new History(id, List.of(backedUp), List.of());
    }

    /** Returns a history that takes over the state and the nodes of this one. */
    public History successor(UUID successorId) {
        return new History(successorId, withOwnId(ancestors), withOwnId(replaced));
    }

    public boolean replaces(History other) {
        return replaced.contains(other.id);
    }

    private List<UUID> withOwnId(List<UUID> older) {
        return Stream.concat(Stream.of(id), older.stream()).toList();
    }
}

package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.Printable;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a key or variable that sets nothing. Its value is not shown, since that may be a secret.
 *
 * @param meant the key that it most likely stands for
 */
record UnknownName(String message, Optional<String> meant) {
    /** If one of these keys is mistyped, a node may be open to all callers, or found a cluster that it should not. */
    private static final Set<String> CRITICAL_KEYS = Stream.concat(
                    Stream.of(
                            Settings.ACCESS_POLICY,
                            Settings.RAFT_TLS_MODE,
                            Settings.RAFT_TLS_CERTIFICATE,
                            Settings.RAFT_TLS_KEY,
                            Settings.RAFT_TLS_AUTHORITIES,
                            Settings.RAFT_TLS_SHARED_NAME,
                            Settings.HTTP_TLS,
                            Settings.BROKER_TLS,
                            Settings.HOST_SHARE_PERCENT,
                            Settings.CONFIG_BLACK_LIST,
                            Settings.PEERS,
                            Settings.BOOTSTRAP,
                            Settings.TAKE_OVER_FROM,
                            Settings.RESTORE_FROM,
                            Settings.RESTORE_BROKERS),
                    TlsProperties.all().values().stream().filter(setting -> setting.scope() != Scope.NONE))
            .map(Setting::key)
            .collect(Collectors.toUnmodifiableSet());

    private static final Set<String> LETTERS_OF_CRITICAL_KEYS =
            CRITICAL_KEYS.stream().map(UnknownName::letters).collect(Collectors.toUnmodifiableSet());

    /** @param keys the keys that the assignment's source may set */
    static UnknownName ofKey(Assignment assignment, Collection<String> keys) {
        String typed = assignment.key();
        Optional<String> meant = nearest(typed, keys).or(() -> nearest(typed, new TreeSet<>(CRITICAL_KEYS)));
        boolean misplaced = meant.isPresent() && !keys.contains(meant.get());
        return new UnknownName(
                assignment.origin() + ": unknown key " + Printable.excerpt(typed) + " is ignored" + hint(meant)
                        + (misplaced ? ", which this file cannot set" : ""),
                meant);
    }

    /**
     * Returns the known key or variable that a mistyped one most likely stands for. It prefers one whose first part was
     * left out, such as {@code raft.dataDir} for {@code dataDir}.
     */
    static Optional<String> nearest(String typed, Collection<String> known) {
        return known.stream()
                .filter(name -> name.endsWith("." + typed) || name.endsWith("_" + typed))
                .findFirst()
                .or(() -> NearNames.ofTypo(typed, known));
    }

    /** Returns the suggestion to append to an "unknown key" message, or an empty string when there is none. */
    static String hint(Optional<String> nearest) {
        return nearest.map(name -> "; the nearest known one is " + name).orElse("");
    }

    /** Matches swapped letters, as in {@code tsl.server.mode}. An edit distance would match {@code https.protocols}. */
    static boolean hasLettersOfCriticalKey(String name) {
        return LETTERS_OF_CRITICAL_KEYS.contains(letters(name));
    }

    private static String letters(String name) {
        int[] letters = name.toLowerCase(Locale.ROOT)
                .chars()
                .filter(Character::isLetter)
                .sorted()
                .toArray();
        return new String(letters, 0, letters.length);
    }

    boolean isCritical() {
        return meant.filter(CRITICAL_KEYS::contains).isPresent();
    }
}

package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.lifecycle.LifecycleStatus;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Tracks whether a running node is a caught-up member of its cluster. A node that can reach a leader is not ready until
 * it has caught up, so that a rolling restart waits for it. A node that can reach no leader stays ready and serves the
 * state that it has. Thread-safe.
 */
final class MemberState {
    private final BooleanSupplier isolated;
    private final CompletableFuture<Void> firstActive = new CompletableFuture<>();
    private volatile LifecycleStatus status = LifecycleStatus.busy("loading the state");
    private volatile boolean caughtUp;

    /** @param isolated whether the node has not been caught up with a leader for {@code raft.maxStaleness} */
    MemberState(BooleanSupplier isolated) {
        this.isolated = isolated;
    }

    void update(LifecycleStatus next) {
        status = next;
        if (next.isActiveMember()) {
            firstActive.complete(null);
        }
    }

    LifecycleStatus status() {
        return status;
    }

    /** Completes when the node is first an active member under its announced address. */
    CompletionStage<Void> firstActive() {
        return firstActive;
    }

    void markCaughtUp() {
        caughtUp = true;
    }

    /** Returns whether the node, as an active member, has caught up with a leader at some time since its start. */
    boolean hasCaughtUp() {
        return caughtUp;
    }

    Optional<String> whyNotReady() {
        LifecycleStatus now = status;
        if (!now.leaderReachable()) {
            return Optional.empty();
        }
        if (!now.isActiveMember()) {
            return Optional.of(now.waitingFor());
        }
        return caughtUp && !isolated.getAsBoolean()
                ? Optional.empty()
                : Optional.of("a leader answers, but this node has not caught up with it");
    }
}

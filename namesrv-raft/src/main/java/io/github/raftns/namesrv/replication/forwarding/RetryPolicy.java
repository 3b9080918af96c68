package io.github.raftns.namesrv.replication.forwarding;

import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.request.LeaderRequest;

/**
 * Decides which requests may be sent again when the outcome of an earlier attempt is unknown.
 *
 * <p>A registration is compared with the state on every attempt. An unregister names the epoch of its registration, so
 * a second one finds nothing to remove. A {@code CompareState} changes nothing. A repeated deletion or permission
 * change could undo a write that came in between, so it is retried only as part of a session. Stateless.
 */
final class RetryPolicy {
    private RetryPolicy() {}

    /**
     * Returns whether a request is sent again just because the leader is slow. Brokers register and unregister by the
     * hundred, and each repeat would wait at the leader behind its original.
     */
    static boolean isCheapToRepeat(LeaderRequest request) {
        return request instanceof LeaderRequest.Direct direct
                ? !(direct.command() instanceof UnregisterBroker)
                : request instanceof LeaderRequest.Confirm;
    }

    static boolean isSafeToRetry(LeaderRequest request) {
        if (!(request instanceof LeaderRequest.Direct direct)) {
            return true;
        }
        Command command = direct.command();
        return command instanceof UnregisterBroker
                || command instanceof CompareState
                || command instanceof ChangeMembership
                || (command instanceof ChangeSettings change && change.initial()) // it never overwrites
                || command instanceof SequencedWrite // the session filters out duplicates
                || command instanceof OpenSession // a surplus session stays idle and is evicted
                || command instanceof CloseSession;
    }
}

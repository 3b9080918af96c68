package io.github.raftns.namesrv.replication.forwarding;

import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.CommandHandler;
import io.github.raftns.namesrv.state.command.ControllerRequest;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.EvictSession;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.MarkState;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;

/**
 * Decides which requests may be sent again when the outcome of an earlier attempt is unknown.
 *
 * <p>A registration is compared with the state on every attempt. An unregister names the epoch of its registration, so
 * a second one finds nothing to remove. A {@code MarkState} changes nothing. A repeated deletion or permission change
 * could undo a write that came in between, so it is retried only as part of a session. Stateless.
 */
final class RetryPolicy implements CommandHandler<Boolean> {
    private static final RetryPolicy RULE = new RetryPolicy();

    private static final long CHEAP_TOPIC_BYTES_MAX = 4 << 10;

    private RetryPolicy() {}

    /**
     * Returns whether a request may be sent again just because the leader is slow. Tables would slow it further, and an
     * offer takes as long as its table.
     */
    static boolean isCheapToRepeat(ControllerRequest request) {
        return request instanceof ControllerRequest.Register register
                ? register.registration().table().topics().bytes() <= CHEAP_TOPIC_BYTES_MAX
                : !(request instanceof ControllerRequest.Offer);
    }

    static boolean isSafeToRetry(ControllerRequest request) {
        return request instanceof ControllerRequest.Direct direct
                ? direct.command().accept(RULE)
                : true;
    }

    @Override
    public Boolean on(RegisterBroker command) {
        return false; // valid for one state only; registrations are forwarded as ControllerRequest.Register
    }

    @Override
    public Boolean on(UnregisterBroker command) {
        return true;
    }

    @Override
    public Boolean on(ExpireBroker command) {
        return false;
    }

    @Override
    public Boolean on(FenceBroker command) {
        return false;
    }

    @Override
    public Boolean on(UnfenceBroker command) {
        return false;
    }

    @Override
    public Boolean on(DeleteTopic command) {
        return false;
    }

    @Override
    public Boolean on(ChangePermission command) {
        return false;
    }

    @Override
    public Boolean on(MarkState command) {
        return true;
    }

    @Override
    public Boolean on(ChangeMembership command) {
        return true;
    }

    @Override
    public Boolean on(PutKv command) {
        return false;
    }

    @Override
    public Boolean on(DeleteKv command) {
        return false;
    }

    @Override
    public Boolean on(PutTopic command) {
        return false;
    }

    @Override
    public Boolean on(DropTopics command) {
        return false; // valid for one state only
    }

    @Override
    public Boolean on(ChangeSettings command) {
        return command.initial(); // it never overwrites
    }

    @Override
    public Boolean on(SequencedWrite command) {
        return true; // the session filters out duplicates
    }

    @Override
    public Boolean on(OpenSession command) {
        return true; // a surplus session stays idle and is evicted
    }

    @Override
    public Boolean on(CloseSession command) {
        return true;
    }

    @Override
    public Boolean on(EvictSession command) {
        return false;
    }
}

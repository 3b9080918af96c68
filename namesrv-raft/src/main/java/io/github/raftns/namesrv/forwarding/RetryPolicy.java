package io.github.raftns.namesrv.forwarding;

import io.github.raftns.namesrv.command.ChangePermission;
import io.github.raftns.namesrv.command.ChangeSettings;
import io.github.raftns.namesrv.command.CloseSession;
import io.github.raftns.namesrv.command.CommandHandler;
import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.DeleteKv;
import io.github.raftns.namesrv.command.DeleteTopic;
import io.github.raftns.namesrv.command.DropTopics;
import io.github.raftns.namesrv.command.EvictSession;
import io.github.raftns.namesrv.command.ExpireBroker;
import io.github.raftns.namesrv.command.FenceBroker;
import io.github.raftns.namesrv.command.MarkState;
import io.github.raftns.namesrv.command.OpenSession;
import io.github.raftns.namesrv.command.PutKv;
import io.github.raftns.namesrv.command.PutTopic;
import io.github.raftns.namesrv.command.RegisterBroker;
import io.github.raftns.namesrv.command.SequencedWrite;
import io.github.raftns.namesrv.command.UnfenceBroker;
import io.github.raftns.namesrv.command.UnregisterBroker;

/**
 * Which intents may be asked again when nobody knows what became of them.
 *
 * <p>A registration is judged anew against the state each time; a goodbye names its epoch, so a second one finds
 * nothing; a mark changes nothing. A deletion or a mask asked for twice could undo what came in between, unless it is a
 * write in a session.
 */
final class RetryPolicy implements CommandHandler<Boolean> {
    private static final RetryPolicy RULE = new RetryPolicy();

    private RetryPolicy() {}

    static boolean isSafeToRetry(ControllerRequest request) {
        return request instanceof ControllerRequest.Direct direct
                ? direct.command().accept(RULE)
                : true;
    }

    @Override
    public Boolean on(RegisterBroker command) {
        return false; // a difference of one moment; whole registrations travel as Intent.Register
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
        return false; // a difference of one moment
    }

    @Override
    public Boolean on(ChangeSettings command) {
        return command.initial(); // it never overwrites
    }

    @Override
    public Boolean on(SequencedWrite command) {
        return true; // that is what sessions are for
    }

    @Override
    public Boolean on(OpenSession command) {
        return true; // one that nobody heard of is evicted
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

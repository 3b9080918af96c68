package io.github.raftns.namesrv.state.command;

/** Visits a {@link Command}. It has one method for each kind, so that a forgotten kind does not compile. */
public interface CommandHandler<R> {
    R on(RegisterBroker command);

    R on(UnregisterBroker command);

    R on(ExpireBroker command);

    R on(FenceBroker command);

    R on(UnfenceBroker command);

    R on(DeleteTopic command);

    R on(ChangePermission command);

    R on(MarkState command);

    R on(PutKv command);

    R on(DeleteKv command);

    R on(ReplaceKv command);

    R on(PutTopic command);

    R on(DropTopics command);

    R on(ChangeSettings command);

    R on(ChangeMembership command);

    R on(ChangeFailoverGroup command);

    R on(PurgeRows command);

    R on(OpenSession command);

    R on(CloseSession command);

    R on(EvictSession command);

    R on(SequencedWrite command);
}

package io.github.raftns.namesrv.state.command;

/**
 * Represents one entry of the Raft log. Whatever is uncertain (time, failure detection) was decided by the leader and
 * is written in the command, so applying it depends only on index, term, command and state.
 */
public sealed interface Command
        permits RegisterBroker,
                UnregisterBroker,
                ExpireBroker,
                FenceBroker,
                UnfenceBroker,
                Write,
                SequencedWrite,
                ReplaceKv,
                CompareState,
                DropTopics,
                ChangeSettings,
                ChangeMembership,
                ChangeFailoverGroup,
                PurgeRows,
                OpenSession,
                CloseSession,
                EvictSession {}

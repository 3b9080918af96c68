package io.github.raftns.namesrv.state.command;

/** Marks the commands that a client can wrap in a {@link SequencedWrite} to have them applied exactly once. */
public sealed interface Write extends Command permits PutKv, DeleteKv, PutTopic, DeleteTopic, ChangePermission {}

package io.github.raftns.namesrv.state.command;

/** Opens a session for writes that are to be applied once; the index of its entry names it. */
public record OpenSession() implements Command {}

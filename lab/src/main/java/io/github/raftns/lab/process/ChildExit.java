package io.github.raftns.lab.process;

/** Holds the exit code and the output of a short-lived child process. */
public record ChildExit(int code, String output) {}

package io.github.raftns.bench.lab.process;

/** How a short-lived child ended and what it printed. */
public record ChildExit(int code, String output) {}

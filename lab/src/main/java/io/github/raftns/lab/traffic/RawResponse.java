package io.github.raftns.lab.traffic;

/** Holds a response as it came over the wire. */
public record RawResponse(int code, String header, String body) {}

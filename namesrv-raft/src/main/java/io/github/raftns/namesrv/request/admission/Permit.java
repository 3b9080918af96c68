package io.github.raftns.namesrv.request.admission;

/** Represents the capacity that one admitted request holds. Any thread may close it; a second close does nothing. */
public interface Permit extends AutoCloseable {
    @Override
    void close();
}

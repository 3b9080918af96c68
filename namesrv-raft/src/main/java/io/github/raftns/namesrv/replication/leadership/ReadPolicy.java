package io.github.raftns.namesrv.replication.leadership;

/** Says how fresh the state must be that a read is answered from. */
public sealed interface ReadPolicy permits ReadPolicy.Local, ReadPolicy.AtLeast, ReadPolicy.Linearizable {
    ReadPolicy LOCAL = new Local();
    ReadPolicy LINEARIZABLE = new Linearizable();

    /** Reads whatever this node has applied, without waiting. */
    record Local() implements ReadPolicy {}

    /** Waits until this node has applied the index. */
    record AtLeast(long index) implements ReadPolicy {}

    /** Waits until this node has applied all that was committed when the read arrived (ReadIndex). */
    record Linearizable() implements ReadPolicy {}
}

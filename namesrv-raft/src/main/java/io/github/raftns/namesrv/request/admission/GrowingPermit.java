package io.github.raftns.namesrv.request.admission;

/** Admits a request whose size only becomes known as it is decoded. Closing it releases everything it has taken. */
public interface GrowingPermit extends Permit {
    /**
     * Takes more bytes. What was taken before stays taken when this fails.
     *
     * @return false when the budget has too little left
     */
    boolean grow(long bytes);

    /** Releases all but this many bytes. */
    void shrinkTo(long bytes);

    /** Returns whether the bytes requested so far exceed the whole budget, so that a retry cannot succeed. */
    boolean isTooLarge();
}

package io.github.raftns.rpc.transport;

import io.github.raftns.rpc.codec.Frame;

/**
 * An event of the pipeline: header and first bytes of a large frame are there. Whoever needs no more of it says so at once;
 * else it comes whole later, like any other. Valid during the event, on the channel's event loop.
 */
public final class FrameBeginning {

    private final Frame frame;
    private final int missingBytes;
    private boolean enough;

    FrameBeginning(Frame frame, int missingBytes) {
        this.frame = frame;
        this.missingBytes = missingBytes;
    }

    /** With as much of its body as has come; not to be released. */
    public Frame frame() {
        return frame;
    }

    /** Of the body; at least one. */
    public int missingBytes() {
        return missingBytes;
    }

    /** What is missing is thrown away as it comes, and the frame is not heard of again. */
    public void skipRest() {
        enough = true;
    }

    boolean isEnough() {
        return enough;
    }
}

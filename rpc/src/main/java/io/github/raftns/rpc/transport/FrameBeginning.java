package io.github.raftns.rpc.transport;

import io.github.raftns.rpc.codec.Frame;

/**
 * A pipeline event that shows the header and the first bytes of a large frame. A handler that needs no more of it must
 * say so during the event; otherwise the complete frame is delivered later, like any other. Valid only during the
 * event, on the channel's event loop.
 */
public final class FrameBeginning {

    private final Frame frame;
    private final int missingBytes;
    private boolean enough;

    FrameBeginning(Frame frame, int missingBytes) {
        this.frame = frame;
        this.missingBytes = missingBytes;
    }

    /** Returns the frame with the part of its body that has arrived. The caller must not release it. */
    public Frame frame() {
        return frame;
    }

    /** Returns how many bytes of the body have not arrived; at least one. */
    public int missingBytes() {
        return missingBytes;
    }

    /** Discards the rest of the frame as it arrives; the complete frame is never delivered. */
    public void skipRest() {
        enough = true;
    }

    boolean isEnough() {
        return enough;
    }
}

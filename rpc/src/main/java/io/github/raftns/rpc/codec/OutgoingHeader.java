package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.HeaderForm;
import java.util.SortedMap;

/**
 * Holds a header to be written.
 *
 * @param flags as in {@link FrameHeader}
 * @param remark null leaves it out
 * @param extFields null leaves them out
 */
record OutgoingHeader(
        HeaderForm form, int code, int opaque, int flags, String remark, SortedMap<String, String> extFields) {
    /**
     * The version that raftns announces, the ordinal of V5_4_0. No peer acts on the version in a reply. In a request,
     * this version asks for standard JSON.
     */
    static final int VERSION = 493;

    static final String LANGUAGE = "JAVA";

    static final int LANGUAGE_CODE = 0;
}

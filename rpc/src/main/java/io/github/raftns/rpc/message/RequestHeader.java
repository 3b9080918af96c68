package io.github.raftns.rpc.message;

import io.github.raftns.rpc.model.HeapBytes;
import java.util.Objects;

/**
 * Holds the header fields that every request has.
 *
 * @param version ordinal of the sender's RocketMQ version
 * @param opaque the sender's number for this request, echoed in its reply
 * @param oneway the sender wants no reply
 * @param form the form the request came in, and so the form of its reply
 * @param extensions the values of the native ext-fields; null for a stock request
 */
public record RequestHeader(
        int code, Language language, int version, int opaque, boolean oneway, HeaderForm form, Extensions extensions) {
    public RequestHeader {
        Objects.requireNonNull(form, "form");
        Objects.requireNonNull(language, "language");
    }

    /** Creates the header of a sender in Java. */
    public RequestHeader(int code, int version, int opaque, boolean oneway, HeaderForm form, Extensions extensions) {
        this(code, Language.JAVA, version, opaque, oneway, form, extensions);
    }

    /** Returns whether the request has {@link ExtensionFields#REQUEST}, and so accepts native codes and fields. */
    public boolean extended() {
        return extensions != null;
    }

    /** Returns about how many bytes the texts of its native fields hold on the heap. */
    public int retainedBytes() {
        if (extensions == null) {
            return 0;
        }
        BrokerUse brokers = extensions.brokers();
        return HeapBytes.ofText(extensions.tag())
                + HeapBytes.ofText(extensions.cluster())
                + HeapBytes.ofText(extensions.agent())
                + HeapBytes.ofText(extensions.proxy())
                + HeapBytes.ofText(extensions.parts())
                + (brokers == null ? 0 : HeapBytes.ofText(brokers.used()) + HeapBytes.ofText(brokers.avoided()));
    }
}

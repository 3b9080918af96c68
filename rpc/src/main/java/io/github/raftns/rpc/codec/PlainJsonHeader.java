package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.Language;

/**
 * Parses the headers that nearly all peers send, which are {@link PlainJson} with only known fields. Any other header,
 * valid or not, is left to {@link JsonHeader}.
 *
 * <p>With Jackson alone, a lookup costs a node a seventh more CPU time, and a pipelined one twice as much.
 */
final class PlainJsonHeader {
    private static final KnownTexts KNOWN = new KnownTexts(
            "code",
            "extFields",
            "flag",
            "language",
            "opaque",
            "remark",
            "serializeTypeCurrentRPC",
            "version",
            "topic",
            "clusterName",
            "brokerName",
            "brokerAddr",
            "brokerId",
            "haServerAddr",
            "compressed",
            "bodyCrc32",
            "heartbeatTimeoutMillis",
            "enableActingMaster",
            "acceptStandardJsonOnly",
            "namespace",
            "key");

    private static final KnownTexts USUAL_LANGUAGES = new KnownTexts("JAVA", "CPP", "GO");

    private PlainJsonHeader() {}

    /**
     * Returns the header, or null if it is not plain.
     *
     * @throws FrameException if it has more than {@code extFieldsMax} ext-fields
     */
    static FrameHeader read(byte[] text, int from, int length, int extFieldsMax) throws FrameException {
        return header(new PlainJson(text, from, length), extFieldsMax);
    }

    private static FrameHeader header(PlainJson json, int extFieldsMax) throws FrameException {
        long code = 0;
        String language = null;
        long version = 0;
        long opaque = 0;
        long flags = 0;
        String remark = null;
        ExtFields extFields = ExtFields.NONE;
        if (!json.skip('{')) {
            return null;
        }
        do {
            String name = json.string(KNOWN);
            if (name == null || !json.skip(':')) {
                return null;
            }
            boolean plain = switch (name) {
                case "code" -> (code = json.integer()) != PlainJson.NONE;
                case "version" -> (version = json.integer()) != PlainJson.NONE;
                case "opaque" -> (opaque = json.integer()) != PlainJson.NONE;
                case "flag" -> (flags = json.integer()) != PlainJson.NONE;
                case "remark" -> (remark = json.string(KNOWN)) != null;
                case "extFields" -> (extFields = extFields(json, extFieldsMax)) != null;
                case "language" -> (language = json.string(USUAL_LANGUAGES)) != null;
                case "serializeTypeCurrentRPC" -> json.skipString(); // the value is not used
                default -> false;
            };
            if (!plain) {
                return null;
            }
        } while (json.skip(','));
        return json.skip('}') && json.isAtEnd()
                ? new FrameHeader(
                        HeaderForm.JSON,
                        (int) code,
                        Language.named(language),
                        (int) version,
                        (int) opaque,
                        (int) flags,
                        remark,
                        extFields)
                : null;
    }

    private static ExtFields extFields(PlainJson json, int extFieldsMax) throws FrameException {
        if (!json.skip('{')) {
            return null;
        }
        if (json.skip('}')) {
            return ExtFields.NONE;
        }
        ExtFields.Collector fields = new ExtFields.Collector(extFieldsMax);
        do {
            String name = json.string(KNOWN);
            String value = name != null && json.skip(':') ? json.string(KNOWN) : null;
            if (value == null) {
                return null;
            }
            fields.add(name, value);
        } while (json.skip(','));
        return json.skip('}') ? fields.collected() : null;
    }
}

package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.testkit.RawFrame;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes how one server reacted to a request: with a reply, with silence, or by closing the connection.
 *
 * @param kind of what follows only a reply has the rest
 * @param code -1 when there is no reply
 * @param remark null when there is none
 * @param extFields null when the header has none; the binary form cannot say that they are empty, so there empty is
 *     none
 * @param fields of a JSON header in their order; empty in the binary form
 * @param body as text
 */
record Answer(
        Kind kind,
        HeaderForm form,
        int code,
        String remark,
        SortedMap<String, String> extFields,
        List<String> fields,
        String body) {

    enum Kind {
        REPLY,
        SILENCE,
        CLOSED
    }

    static final Answer SILENCE = none(Kind.SILENCE);
    static final Answer CLOSED = none(Kind.CLOSED);

    Answer {
        extFields = extFields == null ? null : Collections.unmodifiableSortedMap(new TreeMap<>(extFields));
        fields = List.copyOf(fields);
    }

    static Answer of(RawFrame reply) {
        return reply.type() == RawFrame.JSON ? ofJson(reply) : ofBinary(reply);
    }

    private static Answer ofJson(RawFrame reply) {
        Json.Fields header = (Json.Fields) Json.parse(text(reply.header()));
        SortedMap<String, String> extFields = null;
        if (header.get("extFields") instanceof Json.Fields sent) {
            extFields = new TreeMap<>();
            for (Json.Field field : sent.fields()) {
                extFields.put(field.name(), field.value().scalarText());
            }
        }
        String remark =
                header.get("remark") == null ? null : header.get("remark").scalarText();
        List<String> names = header.fields().stream().map(Json.Field::name).toList();
        return new Answer(Kind.REPLY, HeaderForm.JSON, reply.code(), remark, extFields, names, text(reply.body()));
    }

    private static Answer ofBinary(RawFrame reply) {
        SortedMap<String, String> extFields = new TreeMap<>();
        reply.binaryFields().forEach((name, value) -> extFields.put(name, value.hasRemaining() ? text(value) : null));
        String remark = reply.binaryRemark().hasRemaining() ? text(reply.binaryRemark()) : null;
        return new Answer(Kind.REPLY, HeaderForm.BINARY, reply.code(), remark, extFields, List.of(), text(reply.body()))
                .inBinary();
    }

    /** Decodes UTF-8, or else ISO 8859-1, so that unequal bytes stay unequal. */
    private static String text(ByteBuffer bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException notUtf8) {
            return "not UTF-8: " + StandardCharsets.ISO_8859_1.decode(bytes);
        }
    }

    private static Answer none(Kind kind) {
        return new Answer(kind, null, -1, null, null, List.of(), "");
    }

    boolean isSuccess() {
        return code == 0;
    }

    Answer withBody(String other) {
        return new Answer(kind, form, code, remark, extFields, fields, other);
    }

    /** Null leaves none. */
    Answer withRemark(String other) {
        List<String> rest = other == null
                ? fields.stream().filter(field -> !field.equals("remark")).toList()
                : fields;
        return new Answer(kind, form, code, other, extFields, rest, body);
    }

    /** As if it had come in the binary form. */
    Answer inBinary() {
        SortedMap<String, String> said = extFields == null || extFields.isEmpty() ? null : extFields;
        return new Answer(kind, HeaderForm.BINARY, code, remark, said, List.of(), body);
    }

    @Override
    public String toString() {
        if (kind != Kind.REPLY) {
            return kind.toString();
        }
        return form + " code " + code + (remark == null ? "" : " remark '" + remark + "'")
                + (extFields == null ? "" : " " + extFields) + " " + body;
    }
}

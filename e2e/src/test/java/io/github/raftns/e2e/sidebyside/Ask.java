package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.testkit.RawFrame;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes one request, which is sent unchanged to every server.
 *
 * @param speaker who asks; each speaker has one connection to each server, since a registration is bound to its
 *     connection
 */
record Ask(
        String speaker,
        int code,
        ClientVersion version,
        HeaderForm form,
        boolean oneway,
        SortedMap<String, String> fields,
        EncodedBody body) {
    private static final String CLIENT = "client";
    private static final int SHOWN_BODY_BYTES = 2_000;

    Ask {
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    }

    /** By a client of the newest release, in the JSON form. */
    static Ask of(int code) {
        return new Ask(CLIENT, code, ClientVersion.V5_5_0, HeaderForm.JSON, false, new TreeMap<>(), EncodedBody.EMPTY);
    }

    /** The same fields with another code and no body. */
    Ask to(int other) {
        return new Ask(speaker, other, version, form, oneway, fields, EncodedBody.EMPTY);
    }

    Ask with(String field, String value) {
        TreeMap<String, String> all = new TreeMap<>(fields);
        all.put(field, value);
        return new Ask(speaker, code, version, form, oneway, all, body);
    }

    Ask without(String field) {
        TreeMap<String, String> all = new TreeMap<>(fields);
        all.remove(field);
        return new Ask(speaker, code, version, form, oneway, all, body);
    }

    Ask body(EncodedBody other) {
        return new Ask(speaker, code, version, form, oneway, fields, other);
    }

    Ask body(String other) {
        return body(EncodedBody.utf8(other));
    }

    Ask by(String other) {
        return new Ask(other, code, version, form, oneway, fields, body);
    }

    Ask as(ClientVersion other, HeaderForm otherForm) {
        return new Ask(speaker, code, other, otherForm, oneway, fields, body);
    }

    Ask withoutReply() {
        return new Ask(speaker, code, version, form, true, fields, body);
    }

    /** Null when it is not said. */
    String field(String name) {
        return fields.get(name);
    }

    /** Code, sender, fields and body in one readable line. */
    @Override
    public String toString() {
        String text = new String(body.toByteArray(), StandardCharsets.UTF_8);
        return code + " by " + speaker + " as " + version + " in " + form + (oneway ? " oneway " : " ") + fields
                + (text.length() > SHOWN_BODY_BYTES ? text.substring(0, SHOWN_BODY_BYTES) + "..." : text);
    }

    RawFrame frame(int opaque) {
        return RawFrame.of(
                form.type(), code, version.number(), opaque, oneway ? RawFrame.ONEWAY : 0, fields, body.toByteArray());
    }
}

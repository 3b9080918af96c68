package io.github.raftns.rpc.codec;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvValue;
import java.util.Map;
import java.util.SortedMap;

/**
 * Encodes and decodes the items of one namespace ({@code KVTable}) in the legacy dialect, as the reply body of
 * {@code LIST_KV} (code 219) and {@code REGISTER_BROKER} (code 103). Any thread.
 */
public final class KvTableBody {
    private static final int ITEM_BYTES = 64;

    record Table(
            @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.AS_EMPTY)
            SortedMap<String, String> table) {}

    private KvTableBody() {}

    public static EncodedBody encode(SortedMap<String, KvValue> items) {
        BodyText json = new BodyText(BodyDialect.LEGACY, 32 + items.size() * ITEM_BYTES);
        json.structure("{\"table\":{");
        boolean first = true;
        for (Map.Entry<String, KvValue> item : items.entrySet()) {
            if (!first) {
                json.comma();
            }
            first = false;
            json.key(item.getKey()).text(item.getValue().text());
        }
        return json.structure("}}").toBody();
    }

    /** @throws BodyException if the body is not a valid {@code KVTable} */
    public static SortedMap<String, String> decode(EncodedBody body) throws BodyException {
        return JsonRecords.decode(body, "key-value table", Table.class, Table::table);
    }
}

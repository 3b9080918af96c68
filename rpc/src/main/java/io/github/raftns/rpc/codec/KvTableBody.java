package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvValue;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonParser;

/**
 * Encodes and decodes the items of one namespace ({@code KVTable}) in the legacy dialect, as the reply body of
 * {@code LIST_KV} (code 219) and {@code REGISTER_BROKER} (code 103). Any thread.
 *
 * <p>It reads token by token, because the Java client does without the mapper; see {@code JsonRecords}.
 */
public final class KvTableBody {
    private static final int ITEM_BYTES = 64;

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
        return JsonBody.read(body.buffer(), "key-value table", KvTableBody::read);
    }

    private static SortedMap<String, String> read(JsonParser parser) throws BodyException {
        SortedMap<String, String> items = new TreeMap<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (!name.equals("table") || !JsonValues.startsObject(parser, name)) {
                parser.skipChildren();
                continue;
            }
            for (String key = parser.nextName(); key != null; key = parser.nextName()) {
                parser.nextToken();
                String value = JsonValues.text(parser, name);
                items.put(key, value == null ? "" : value);
            }
        }
        return items;
    }
}

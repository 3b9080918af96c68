package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import tools.jackson.core.JsonParser;

/**
 * Encodes and decodes {@code TopicList}, the reply body of {@code ALL_TOPICS} (code 206), in the legacy dialect, in the
 * order given. Any thread.
 *
 * <p>It reads token by token, because the Java client does without the mapper; see {@code JsonRecords}.
 */
public final class TopicListBody {
    private static final int NAME_BYTES = 32;

    private TopicListBody() {}

    public static EncodedBody encode(Collection<TopicName> topics) {
        BodyText json = new BodyText(BodyDialect.LEGACY, 32 + topics.size() * NAME_BYTES);
        json.structure("{\"topicList\":");
        TextListJson.write(json, topics, TopicName::value);
        return json.structure("}").toBody();
    }

    /** @throws BodyException if the body is not a valid {@code TopicList} */
    public static SortedSet<TopicName> decode(EncodedBody body) throws BodyException {
        return JsonBody.read(body.buffer(), "topic list", parser -> read(parser, TopicName::new));
    }

    /** Returns the names as they are, also those that a stock server lists and a node would not accept. */
    public static SortedSet<String> names(EncodedBody body) throws BodyException {
        return JsonBody.read(body.buffer(), "topic list", parser -> read(parser, Function.identity()));
    }

    private static <T extends Comparable<T>> SortedSet<T> read(JsonParser parser, Function<String, T> named)
            throws BodyException {
        SortedSet<T> topics = new TreeSet<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (name.equals("topicList")) {
                TextListJson.read(parser, name).forEach(topic -> topics.add(named.apply(topic)));
            } else {
                parser.skipChildren();
            }
        }
        return topics;
    }
}

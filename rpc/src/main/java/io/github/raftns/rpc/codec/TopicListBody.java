package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.TopicName;
import java.util.Collection;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.core.JsonParser;

/**
 * Encodes and decodes {@code TopicList}, the reply body of {@code ALL_TOPICS} (code 206), in the legacy dialect, in the
 * order given. Any thread.
 *
 * <p>It reads token by token, so that a program which only lists the topics does not wait up to half a second for the
 * mapper.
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
        return JsonBody.read(body.buffer(), "topic list", TopicListBody::read);
    }

    private static SortedSet<TopicName> read(JsonParser parser) throws BodyException {
        SortedSet<TopicName> topics = new TreeSet<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            if (name.equals("topicList")) {
                TextListJson.read(parser, name).forEach(topic -> topics.add(new TopicName(topic)));
            } else {
                parser.skipChildren();
            }
        }
        return topics;
    }
}

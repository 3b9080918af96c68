package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.RegistrationBody;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Attaches static topic mappings to topics that were reported in earlier chunks of a split registration. A broker sends
 * all mappings with its last chunk. It waits for the reply to each chunk before it sends the next, so this node's view
 * already has the earlier topics. A mapping whose topic is not in the view, for example a deleted one, is ignored.
 */
final class ChunkMappings {
    private ChunkMappings() {}

    /** Returns the body's table, plus those topics of the view for which the body has only a mapping. */
    static TopicTable attach(RouteView view, BrokerName broker, RegistrationBody body) {
        if (body.strays().isEmpty()) {
            return body.table();
        }
        List<ReportedTopic> topics = new ArrayList<>();
        for (TopicMapping mapping : body.strays()) {
            ReportedTopic known = view.topic(broker, mapping.topic());
            if (known != null) {
                topics.add(known.withMapping(mapping));
            }
        }
        return new TopicTable(
                body.table().version(),
                TopicSet.of(topics).over(body.table().topics()),
                body.table().filterServers());
    }
}

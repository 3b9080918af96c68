package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.codec.RegistrationBody;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Where the mappings belong that a table in chunks brings with its last one: to the topics that the chunks before it
 * reported. Those were answered before a broker sends the next, by this node too, so its view shows them. A mapping of
 * a topic that it does not show, one that was deleted for instance, belongs nowhere.
 */
final class ChunkMappings {
    private ChunkMappings() {}

    /** The body's table, and the topics of the view that the body has mappings of. */
    static TopicTable attach(RouteView view, BrokerName broker, RegistrationBody body) {
        if (body.strays().isEmpty()) {
            return body.table();
        }
        List<ReportedTopic> topics = new ArrayList<>(body.table().topics());
        for (TopicMapping mapping : body.strays()) {
            ReportedTopic known = view.topic(broker, mapping.topic());
            if (known != null) {
                topics.add(new ReportedTopic(known.config(), mapping));
            }
        }
        return new TopicTable(body.table().version(), topics, body.table().filterServers());
    }
}

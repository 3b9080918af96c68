package io.github.raftns.namesrv.state.inspect;

import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.inspect.HiddenCallers;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.TopicExplanation;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Takes callers' addresses out of events and explanations. A node that has decided stays named, and so does the address
 * of a registered broker, which every client can look up.
 */
public final class Requesters {
    private static final Pattern NODE_OR_NOBODY = Pattern.compile("(node \\S+)?");

    private final Set<String> brokers;

    public Requesters(RouteView view) {
        brokers = view.groups().stream()
                .flatMap(group -> group.replicas().values().stream())
                .map(replica -> replica.address().value())
                .collect(Collectors.toSet());
    }

    public EventPage hideIn(EventPage page) {
        EventPage.Builder shown = page.toBuilder();
        shown.getEventsBuilderList().forEach(event -> event.setRequester(shown(event.getRequester())));
        return shown.build();
    }

    public TopicExplanation hideIn(TopicExplanation explanation) {
        TopicExplanation.Builder shown = explanation.toBuilder();
        shown.getFindingsBuilderList().forEach(finding -> finding.setRequester(shown(finding.getRequester())));
        return shown.build();
    }

    private String shown(String requester) {
        return brokers.contains(requester) || NODE_OR_NOBODY.matcher(requester).matches()
                ? requester
                : HiddenCallers.ADDRESS;
    }
}

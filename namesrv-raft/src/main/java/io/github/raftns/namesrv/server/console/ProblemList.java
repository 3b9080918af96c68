package io.github.raftns.namesrv.server.console;

import com.fasterxml.jackson.core.JsonGenerator;
import io.github.raftns.namesrv.state.command.FailoverGroup;
import io.github.raftns.namesrv.state.inspect.LostBrokers;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Answers {@code /api/problems} with the names that lack a master or are held, the lost brokers and the old wipes. */
final class ProblemList {
    private final List<Problem> problems = new ArrayList<>();

    private record Problem(String kind, String name, String address, long sinceMillis) {}

    ProblemList(RouteView view, List<LostBrokers.Departure> lost, long nowMillis) {
        add(view.groups().stream()
                .filter(GroupView::lacksMaster)
                .map(group -> new Problem("no-master", group.name().value(), "", 0)));
        add(view.failoverGroups()
                .filter(FailoverGroup::isHeld)
                .map(group -> new Problem(
                        "held", group.name().value(), "", group.status().sinceMillis())));
        add(lost.stream()
                .map(left -> new Problem(
                        "lost", left.name().value(), left.member().address().value(), left.timeMillis())));
        add(view.groups().stream()
                .filter(group -> group.hasOldWipe(nowMillis))
                .map(group -> new Problem(
                        "old-wipe", group.name().value(), "", group.row().mask().sinceMillis())));
    }

    private void add(Stream<Problem> ofOneKind) {
        ofOneKind
                .sorted(Comparator.comparing(Problem::name, NaturalOrder::compare))
                .forEach(problems::add);
    }

    void write(JsonGenerator json, int limit) throws IOException {
        json.writeNumberField("total", problems.size());
        json.writeArrayFieldStart("rows");
        for (Problem problem : problems.subList(0, Math.min(limit, problems.size()))) {
            json.writeStartObject();
            json.writeStringField("kind", problem.kind());
            json.writeStringField("name", problem.name());
            json.writeStringField("address", problem.address());
            json.writeNumberField("sinceMillis", problem.sinceMillis());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}

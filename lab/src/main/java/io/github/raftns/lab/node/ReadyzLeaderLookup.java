package io.github.raftns.lab.node;

import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a node's leader by reading the field {@code leader} from the JSON of its readiness endpoint. */
public final class ReadyzLeaderLookup implements LeaderLookup {
    private static final Pattern LEADER = Pattern.compile("\"leader\"\\s*:\\s*\"?(\\d+)");

    @Override
    public OptionalInt leaderSeenBy(RaftnsNode node) throws InterruptedException {
        Optional<HttpResponse<String>> answer = node.readyz();
        if (answer.isEmpty()) {
            return OptionalInt.empty();
        }
        Matcher leader = LEADER.matcher(answer.get().body());
        return leader.find() ? OptionalInt.of(Integer.parseInt(leader.group(1))) : OptionalInt.empty();
    }
}

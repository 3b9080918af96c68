package io.github.raftns.bench.scenario;

/**
 * Names the applications of an outage whose figures are reported together.
 *
 * @param client the release of RocketMQ's client
 */
public record ApplicationKind(Side side, String client) {
    /** Returns a name that also suits a topic or a group. */
    public String name() {
        return side + "-" + client.replace('.', '-');
    }
}

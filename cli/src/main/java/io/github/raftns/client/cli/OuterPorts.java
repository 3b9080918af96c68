package io.github.raftns.client.cli;

import java.util.List;

/** Tells which of the nodes that answered have an outer port. */
final class OuterPorts {
    private OuterPorts() {}

    static boolean isOnAnywhere(Survey survey) {
        return survey.present().stream().anyMatch(node -> node.status().getOuterPort() != 0);
    }

    static void warnUnlessOnEverywhere(NsMain ns) throws CliFailure {
        Survey survey;
        try (Nodes nodes = ns.connect()) {
            survey = Survey.take(nodes, ns.addresses());
        }
        List<String> off = survey.present().stream()
                .filter(node -> node.status().getOuterPort() == 0)
                .map(Survey.Present::id)
                .toList();
        if (!off.isEmpty()) {
            ns.note("warning: the outer port is off at " + (off.size() == 1 ? "node " : "nodes ")
                    + String.join(", ", off) + "; to serve outer clients there, set raft.outerPort and restart");
        }
    }
}

package io.github.raftns.namesrv.request.health;

import java.util.List;

/**
 * Describes the health of this node.
 *
 * @param ready whether clients should be sent here: the node is ready, and nothing is stuck
 * @param provisionalRoutes whether stock clients get provisional routes here, and not the committed ones
 * @param troubles what is wrong, one line each; empty when nothing is
 * @param warnings what the operator should look at although the node is well
 */
public record NodeCondition(
        boolean ready, boolean provisionalRoutes, List<String> troubles, List<String> warnings, Security security) {
    /**
     * Describes the node's security. Each text is empty if the node does not use the feature.
     *
     * @param operatorWarnings those that name keys or lines of the policy, and so are not for every reader
     */
    public record Security(
            String accessMode, String accessPolicyDigest, String raftTlsMode, List<String> operatorWarnings) {
        public static final Security NONE = new Security("", "", "", List.of());
    }

    public NodeCondition {
        troubles = List.copyOf(troubles);
        warnings = List.copyOf(warnings);
    }
}

package io.github.raftns.namesrv.request.access;

import io.github.raftns.rpc.auth.AdminToken;
import java.util.List;

/**
 * Holds the secrets that a node has without an access policy.
 *
 * @param tokens each admits its holder to the cluster commands
 * @param tokenFile the path at which {@code ns} on this host finds one
 * @param ofNodes the nodes sign their requests to each other with the first, and accept all; empty without a cluster
 *     key
 */
public record NodeSecrets(List<AdminToken> tokens, String tokenFile, List<String> ofNodes) {
    public static final NodeSecrets NONE = new NodeSecrets(List.of(), "", List.of());

    public NodeSecrets {
        tokens = List.copyOf(tokens);
        ofNodes = List.copyOf(ofNodes);
    }

    /** Leaves the secrets out. */
    @Override
    public String toString() {
        return tokens.size() + " tokens and " + ofNodes.size() + " secrets of the nodes";
    }
}

package io.github.raftns.namesrv.request.access;

import java.util.List;

/**
 * Describes one key or certificate of a policy.
 *
 * @param name as events and refusals show it, such as {@code key ops}
 * @param secrets one, or two during a rotation; none for a certificate
 */
public record Identity(String name, Role role, BrokerScope scope, boolean requiresTls, List<String> secrets) {
    public Identity {
        secrets = List.copyOf(secrets);
    }

    /** Leaves the secrets out, so the policy's digest can be made of it. */
    @Override
    public String toString() {
        return name + " " + role + " " + scope + " requiresTls=" + requiresTls + " secrets=" + secrets.size();
    }
}

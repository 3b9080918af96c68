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

    /** Omits the secrets, because the policy's digest is computed from this text. */
    @Override
    public String toString() {
        return name + " " + role + " " + scope + " requiresTls=" + requiresTls + " secrets=" + secrets.size();
    }
}

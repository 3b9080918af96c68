package io.github.raftns.namesrv.request.access;

import java.util.Optional;

/**
 * Says who has sent a request, and whether it is served.
 *
 * @param caller such as {@code key ops} or {@code anonymous}; empty if nobody has asked who it is
 * @param verified whether the caller has proven an identity of the policy, or the admin token
 * @param showsCallers whether the reply may name other callers: this one has the token, or an operator's rights
 * @param refusal why the request must not be served, for its sender
 */
public record AccessDecision(String caller, boolean verified, boolean showsCallers, Optional<String> refusal) {
    /** The decision on an anonymous request that is served without a policy. */
    public static final AccessDecision UNCHECKED = new AccessDecision("", false, false, Optional.empty());

    /** The decision on a request that the admin token allows. */
    public static final AccessDecision BY_TOKEN = new AccessDecision("admin token", true, true, Optional.empty());

    /** Returns whether the caller is verified and has the privilege that was asked for. */
    public boolean isProven() {
        return verified && refusal.isEmpty();
    }

    /** Returns the caller and its address, as events and the log name them. */
    public String requesterAt(String address) {
        return caller.isEmpty() ? address : caller + " at " + address;
    }

    AccessDecision refusedFor(String reason) {
        return new AccessDecision(caller, verified, showsCallers, Optional.of(reason));
    }

    AccessDecision hidingCallers() {
        return new AccessDecision(caller, verified, false, refusal);
    }
}

package io.github.raftns.namesrv.request.access;

import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.model.Printable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the identity of a caller in a policy, and checks its role. A certificate decides if it allows the request.
 * Otherwise a key of the policy decides, and a caller that has shown neither is anonymous. An unknown key counts as none,
 * because a stock {@code mqadmin} always signs. The admin token counts for cluster commands, and elsewhere unless the policy is
 * enforced. Immutable.
 */
final class PolicyRules {
    private static final String ANONYMOUS = "anonymous";

    /** This name has a space, so it cannot collide with a key of a policy. */
    private static final String ALL_NODES = "all nodes";

    private final AccessPolicy policy;
    private final NodeSecrets secrets;
    private final Credentials own;
    private final Map<String, Identity> keys;
    private final AccessDecision anonymousAllowed;

    /** @param node the key of this node alone, which stands in for that of all nodes without a cluster key */
    PolicyRules(AccessPolicy policy, NodeSecrets secrets, Credentials node) {
        this.policy = policy;
        this.secrets = secrets;
        anonymousAllowed = new AccessDecision(ANONYMOUS, false, showsCallersToAnonymous(), Optional.empty());
        List<String> ownSecrets = secrets.ofNodes().isEmpty() ? List.of(node.secret()) : secrets.ofNodes();
        own = secrets.ofNodes().isEmpty() ? node : new Credentials(ALL_NODES, ownSecrets.getFirst());
        keys = new HashMap<>(policy.keys());
        keys.put(own.accessKey(), new Identity(own.accessKey(), Role.OPERATOR, BrokerScope.ALL, false, ownSecrets));
    }

    NodeSecrets secrets() {
        return secrets;
    }

    /** Returns the key with which this node signs its requests to the members. */
    Credentials forMembers() {
        return policy.forMembers().orElse(own);
    }

    /** Lets the token or an operator's identity count where no policy is enforced. */
    AccessDecision identify(Proof proof, AccessDecision byPolicy) {
        if (policy.mode() == AccessMode.ENFORCE || byPolicy.showsCallers()) {
            return byPolicy;
        }
        if (proof.token().filter(claim -> whyNotToken(claim).isEmpty()).isPresent()) {
            return AccessDecision.BY_TOKEN;
        }
        AccessDecision asOperator = decide(proof, Privilege.OPERATE, PolicyRules::namesNoBroker);
        return asOperator.isProven() ? asOperator : byPolicy;
    }

    AccessDecision decideClusterCommand(Proof proof) {
        AccessDecision decision = decide(proof, Privilege.ADMINISTER, PolicyRules::namesNoBroker);
        if (decision.isProven()) {
            return decision;
        }
        AccessDecision unproven =
                !decision.verified() && policy.mode() == AccessMode.OFF ? AccessDecision.UNCHECKED : decision;
        return proof.token()
                .map(claim -> whyNotToken(claim).map(unproven::refusedFor).orElse(AccessDecision.BY_TOKEN))
                .orElse(unproven);
    }

    static Optional<String> namesNoBroker(BrokerScope scope) {
        return Optional.empty();
    }

    /** Returns why the claim does not prove an admin token, if it does not. */
    Optional<String> whyNotToken(Proof.Key claim) {
        if (secrets.tokens().stream().map(AdminToken::secret).noneMatch(claim.madeWith())) {
            return Optional.of("this node does not accept the token, which is of another cluster or a former key");
        }
        return claim.current() ? Optional.empty() : Optional.of(tooOld("the token"));
    }

    private static String tooOld(String signer) {
        return "the signature of " + signer + " is more than " + SignedRequest.CLOCK_DIFFERENCE_MAX.toMinutes()
                + " minutes from this node's time; check both clocks";
    }

    AccessPolicy policy() {
        return policy;
    }

    /** @param excess returns why the request is outside a scope, or empty if it is inside */
    AccessDecision decide(Proof proof, Privilege needed, Function<BrokerScope, Optional<String>> excess) {
        AccessDecision byCertificate = null;
        for (String name : proof.certificateNames()) {
            Identity certificate = policy.certificates().get(name);
            if (certificate != null) {
                byCertificate = decide(certificate, needed, excess);
                if (byCertificate.isProven()) {
                    return byCertificate;
                }
            }
        }
        Identity key = proof.key().map(claim -> keys.get(claim.accessKey())).orElse(null);
        if (key != null) {
            Optional<String> unproven = whyUnproven(key, proof);
            return unproven.isPresent()
                    ? new AccessDecision(ANONYMOUS, false, false, unproven)
                    : decide(key, needed, excess);
        }
        return byCertificate != null ? byCertificate : decideAnonymous(proof, needed);
    }

    private boolean showsCallersToAnonymous() {
        return policy.mode() == AccessMode.ENFORCE && Privilege.OPERATE.isGrantedTo(policy.anonymous());
    }

    private AccessDecision decide(Identity identity, Privilege needed, Function<BrokerScope, Optional<String>> excess) {
        Optional<String> refusal = needed.isGrantedTo(identity.role())
                ? excess.apply(identity.scope()).map(how -> identity.name() + " " + how)
                : Optional.of(lacks(identity.name(), identity.role(), needed));
        return new AccessDecision(identity.name(), true, Privilege.OPERATE.isGrantedTo(identity.role()), refusal);
    }

    private static Optional<String> whyUnproven(Identity key, Proof proof) {
        Proof.Key claim = proof.key().orElseThrow();
        if (key.secrets().stream().noneMatch(claim.madeWith())) {
            return Optional.of(
                    "the request does not prove the secret of " + key.name() + "; check the caller's secret");
        }
        if (!claim.current()) {
            return Optional.of(tooOld(key.name()));
        }
        return key.requiresTls() && !proof.encrypted()
                ? Optional.of(
                        key.name() + " may be used only over TLS, and not through a proxy; turn TLS on in the caller")
                : Optional.empty();
    }

    /** An unknown access key is not named, since it may be a secret in the wrong field. */
    private AccessDecision decideAnonymous(Proof proof, Privilege needed) {
        if (needed.isGrantedTo(policy.anonymous())) {
            return anonymousAllowed;
        }
        String hint = proof.key().isPresent() ? "; its access key is not in the policy" : "";
        if (!proof.certificateNames().isEmpty()) {
            hint += "; its certificate, for " + Printable.excerpt(String.join(", ", proof.certificateNames()))
                    + ", is not in the policy";
        }
        return new AccessDecision(
                ANONYMOUS,
                false,
                showsCallersToAnonymous(),
                Optional.of(lacks("an anonymous caller", policy.anonymous(), needed) + hint));
    }

    private static String lacks(String caller, Role role, Privilege needed) {
        return "the role " + needed.neededRole() + " is needed, and " + caller + " has the role " + role;
    }
}

package io.github.raftns.namesrv.request.access;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.auth.SignedRequest;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestText;
import io.github.raftns.rpc.message.SequencedRequest;
import io.github.raftns.rpc.message.UnsupportedRequest;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.server.Call;
import io.github.raftns.rpc.server.Peer;
import io.github.raftns.rpc.time.WallClock;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Applies the present policy to requests according to its mode, and reports what is or would be refused. It also signs
 * the node's own requests.
 *
 * <p>Unless a policy is enforced, an anonymous caller gets what a stock NameServer gives, and may also drain brokers
 * and read events and diagnostics. To see other callers or to control failover, it needs the admin token or an
 * operator's identity. An enforced policy decides alone, and the token then counts only for cluster commands.
 * Thread-safe.
 */
public final class AccessControl {
    private static final int OWN_SECRET_BYTES = 32;

    private final WallClock clock;
    private final RefusalLog refusals;
    /** The key that only this process knows. Its name has a space, so it cannot collide with a key of a policy. */
    private final Credentials own;

    private volatile PolicyRules rules;

    public AccessControl(AccessPolicy policy, NodeId node, WallClock clock, RefusalLog refusals) {
        this.clock = clock;
        this.refusals = refusals;
        byte[] secret = new byte[OWN_SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        own = new Credentials("node " + node, HexFormat.of().formatHex(secret));
        rules = new PolicyRules(policy, NodeSecrets.NONE, own);
    }

    /** Returns an access control without a policy. */
    public static AccessControl off() {
        return new AccessControl(AccessPolicy.NONE, new NodeId("none"), () -> 0, new RefusalLog(() -> 0));
    }

    /**
     * Returns the access control of a temporary server for this node's own requests. It admits only what {@link
     * #memberSigner} signs, and that as an admin, since the warm-up also sends registrations.
     */
    public AccessControl forWarmUp() {
        AccessPolicy policy = policy();
        if (policy.mode() == AccessMode.OFF) {
            return off();
        }
        Credentials signing = rules.forMembers();
        Identity self = new Identity(own.accessKey(), Role.ADMIN, BrokerScope.ALL, false, List.of(signing.secret()));
        AccessPolicy onlySelf = new AccessPolicy(
                AccessMode.ENFORCE,
                Role.NONE,
                new TreeMap<>(Map.of(signing.accessKey(), self)),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty());
        return new AccessControl(onlySelf, new NodeId("none"), clock, refusals);
    }

    public AccessPolicy policy() {
        return rules.policy();
    }

    /** Replaces the policy, starting with the next request of every connection. */
    public synchronized void use(AccessPolicy policy) {
        rules = new PolicyRules(policy, rules.secrets(), own);
    }

    /** Replaces the secrets in the same way. */
    public synchronized void use(NodeSecrets secrets) {
        rules = new PolicyRules(rules.policy(), secrets, own);
    }

    public String tokenFile() {
        return rules.secrets().tokenFile();
    }

    /** Returns whether the text is an admin token of this node. */
    public boolean isToken(String text) {
        return rules.secrets().tokens().stream().anyMatch(token -> token.matches(text));
    }

    /** Returns the claim that the value of {@link AdminToken#FIELD} or {@link AdminToken#HEADER} makes. */
    public Proof.Key tokenClaim(String value, int code, ByteBuffer body) {
        SignedRequest signed = AdminToken.signedRequest(value, code, body);
        return new Proof.Key("", signed::isSignedWith, signed.isCurrent(clock.millis()));
    }

    /**
     * Decides on a request to the remoting port; call it before the handler returns. The decision on a cluster command
     * only tells whether it {@linkplain AccessDecision#isProven is proven}, since its body may yet hold the token.
     */
    public AccessDecision decide(Call call, BrokerScope.Registered registered) {
        PolicyRules present = rules;
        int code = call.header().code();
        if (code == RequestCode.FIND_TOKEN) {
            return AccessDecision.UNCHECKED;
        }
        if (code == RequestCode.ADMINISTER_CLUSTER) {
            return decideClusterCommand(proofOf(call, tokenOf(call.asSent())));
        }
        AccessDecision byPolicy = present.policy().mode() == AccessMode.OFF
                ? AccessDecision.UNCHECKED
                : decide(
                        present,
                        call,
                        neededFor(call),
                        scope -> scope.excess(call.request(), registered),
                        () -> call.request() instanceof UnsupportedRequest
                                ? "an unknown request"
                                : RequestText.of(code));
        return BeyondStock.isAskedBy(code) ? decideBeyondStock(present, call, byPolicy) : byPolicy;
    }

    /** Decides on a request that asks for more than a stock NameServer gives. */
    private AccessDecision decideBeyondStock(PolicyRules present, Call call, AccessDecision byPolicy) {
        IncomingRequest sent = call.asSent();
        Proof proof = proofOf(call, tokenOf(sent));
        AccessDecision decision = present.identify(proof, byPolicy);
        Optional<String> action = BeyondStock.failoverControlIn(call.request());
        if (action.isPresent() && decision.refusal().isEmpty() && !decision.showsCallers()) {
            String reason = proof.token()
                    .flatMap(present::whyNotToken)
                    .orElse("to " + action.get()
                            + ", run ns as root on a node's host, or give it --token-file or an operator's key;"
                            + " mqadmin can do that at the controller's port");
            recordRefusal(call, decision, reason);
            return decision.refusedFor(reason);
        }
        return sent.extFields().containsKey(ExtensionFields.HIDE_CALLERS) ? decision.hidingCallers() : decision;
    }

    private Optional<Proof.Key> tokenOf(IncomingRequest sent) {
        return Optional.ofNullable(sent.extFields().get(AdminToken.FIELD))
                .map(value -> tokenClaim(value, sent.code(), sent.body().buffer()));
    }

    /** Decides on a request to the controller port. The cluster and the broker are empty if it names none. */
    public AccessDecision decideAtController(
            Call call, Privilege needed, String cluster, String broker, BrokerScope.Registered registered) {
        PolicyRules present = rules;
        return present.policy().mode() == AccessMode.OFF
                ? AccessDecision.UNCHECKED
                : decide(
                        present,
                        call,
                        needed,
                        scope -> scope.excess(cluster, broker, registered),
                        () -> RequestText.of(call.header().code()));
    }

    private AccessDecision decide(
            PolicyRules present,
            Call call,
            Privilege needed,
            Function<BrokerScope, Optional<String>> excess,
            Supplier<String> requestName) {
        AccessDecision decision = present.decide(proofOf(call, Optional.empty()), needed, excess);
        return decision.refusal().isEmpty()
                ? decision
                : refuseOrAudit(present, decision, call.peer().host(), requestName.get());
    }

    private static Privilege neededFor(Call call) {
        if (call.request() instanceof UnsupportedRequest) {
            return Privilege.READ; // the reply only says that the code is not supported
        }
        if (call.request() instanceof DeleteKvRequest delete
                && delete.item().namespace().equals(OuterAddressMapping.NAMESPACE)) {
            return Privilege.MAP_ADDRESS;
        }
        // Sessions have no owner, so a caller that writes in one could use up the sequence numbers of an operator.
        return call.request() instanceof SequencedRequest
                ? Privilege.OPERATE
                : Privilege.of(call.header().code());
    }

    /** Returns whether the policy refuses anything now. */
    public boolean isEnforcing() {
        return policy().mode() == AccessMode.ENFORCE;
    }

    /**
     * Decides on a request to the HTTP port.
     *
     * @param route names the request in the log
     */
    public AccessDecision decide(Proof proof, Privilege needed, String host, String route) {
        PolicyRules present = rules;
        if (present.policy().mode() == AccessMode.OFF) {
            return present.identify(proof, AccessDecision.UNCHECKED);
        }
        AccessDecision decision = present.decide(proof, needed, PolicyRules::namesNoBroker);
        return present.identify(
                proof, decision.refusal().isEmpty() ? decision : refuseOrAudit(present, decision, host, route));
    }

    /** Finds out, in every mode, whether the sender of a cluster command is an admin. It reports nothing. */
    public AccessDecision decideClusterCommand(Proof proof) {
        return rules.decideClusterCommand(proof);
    }

    private AccessDecision refuseOrAudit(PolicyRules present, AccessDecision decision, String host, String what) {
        String reason = decision.refusal().orElseThrow();
        boolean enforced = present.policy().mode() == AccessMode.ENFORCE;
        refusals.record(
                enforced ? RefusalLog.Result.REFUSED : RefusalLog.Result.AUDITED,
                decision.requesterAt(host),
                what,
                reason);
        return new AccessDecision(
                decision.caller(),
                decision.verified(),
                decision.showsCallers(),
                enforced ? Optional.of(what + " is refused: " + reason) : Optional.empty());
    }

    /** Counts and logs a refusal that is not the policy's. */
    void recordRefusal(Call call, AccessDecision sender, String reason) {
        refusals.record(
                RefusalLog.Result.REFUSED,
                sender.requesterAt(call.peer().host()),
                RequestText.of(call.header().code()),
                reason);
    }

    private Proof proofOf(Call call, Optional<Proof.Key> token) {
        Optional<Proof.Key> key = call.signed().map(signed -> keyOf(signed, call.request()));
        Peer peer = call.peer();
        return peer.isTls() && !call.isRelayed()
                ? new Proof(peer.certificateNames(), key, token, true)
                : new Proof(List.of(), key, token, false);
    }

    /**
     * Returns the key that a request claims. A stock signature is valid on no native request except the agent's
     * watches, which show no more than lookups do. On any other, it must have been copied from another request.
     */
    private Proof.Key keyOf(SignedRequest signed, Request request) {
        boolean isWatch = signed.code() == RequestCode.WATCH || signed.code() == RequestCode.END_WATCH;
        boolean counts = signed.isNative() || isWatch || !(request instanceof NativeRequest);
        return new Proof.Key(
                signed.accessKey(), secret -> counts && signed.isSignedWith(secret), signed.isCurrent(clock.millis()));
    }

    /** Returns the signer of requests to the members. Without a policy, it signs only where that changes the reply. */
    public RequestSigner memberSigner() {
        return request -> {
            PolicyRules present = rules;
            boolean matters = present.policy().mode() != AccessMode.OFF
                    || present.policy().forMembers().isPresent()
                    || BeyondStock.isAskedBy(request.code());
            return matters ? RequestSigner.forNodes(present.forMembers(), clock).sign(request) : request;
        };
    }

    /** Returns the signer of probes and notices to brokers. */
    public RequestSigner brokerSigner() {
        return request -> policy().forBrokers()
                .map(RequestSigner::stock)
                .orElse(RequestSigner.NONE)
                .sign(request);
    }
}

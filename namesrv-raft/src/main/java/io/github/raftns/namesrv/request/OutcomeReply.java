package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;

/**
 * Translates the {@link Outcome} of a failed write into an error response. Each handler builds its own success reply.
 *
 * <pre>
 * outcome      stock code        native code             may the sender retry?
 * Refused      1  SYSTEM_ERROR   the same                only if the remark says so
 *   (expired)                    29104 SESSION_EXPIRED   no: the first result is no longer known
 * Overloaded   2  SYSTEM_BUSY    the same                yes, later or on another node
 * NotLeader    2  SYSTEM_BUSY    29100 NOT_LEADER        yes
 * Unknown      2  SYSTEM_BUSY    29105 OUTCOME_UNKNOWN   if a duplicate is harmless, as it is in a session
 * </pre>
 *
 * <p>Native codes are sent for native requests and for writes in a session.
 */
public final class OutcomeReply {
    /** Stock RocketMQ's remark, so that alerts which match it keep working. */
    static final String OVERLOAD = "[OVERLOAD]system busy, start flow control for a while";

    private OutcomeReply() {}

    public static Response overloaded() {
        return Response.error(ResponseCode.SYSTEM_BUSY, OVERLOAD);
    }

    /**
     * Returns the error response for a stock client.
     *
     * @throws IllegalArgumentException if the outcome is a success
     */
    public static Response failure(Outcome outcome) {
        if (outcome instanceof Outcome.NotLeader notLeader) {
            return Response.error(ResponseCode.SYSTEM_BUSY, notLeader(notLeader));
        }
        return other(outcome);
    }

    /** Returns the error response for a native client, which can find the leader and knows when a retry is safe. */
    public static Response nativeFailure(Outcome outcome) {
        return switch (outcome) {
            case Outcome.NotLeader notLeader -> Response.error(ResponseCode.NOT_LEADER, notLeader(notLeader));
            case Outcome.Unknown unknown -> Response.error(ResponseCode.OUTCOME_UNKNOWN, unknown(unknown));
            case Outcome.Refused refused
            when refused.reason() == Refusal.SESSION_EXPIRED ->
                Response.error(ResponseCode.SESSION_EXPIRED, refused(refused));
            case Outcome.Overloaded overloaded ->
                Response.error(ResponseCode.SYSTEM_BUSY, "busy, nothing was changed: " + overloaded.what());
            default -> other(outcome);
        };
    }

    private static Response other(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Refused refused -> Response.error(ResponseCode.SYSTEM_ERROR, refused(refused));
            case Outcome.Overloaded _ -> overloaded();
            case Outcome.Unknown unknown -> Response.error(ResponseCode.SYSTEM_BUSY, unknown(unknown));
            default -> throw new IllegalArgumentException("not a failure: " + outcome);
        };
    }

    private static String refused(Outcome.Refused outcome) {
        return "refused, " + text(outcome.reason()) + ": " + outcome.detail();
    }

    private static String unknown(Outcome.Unknown outcome) {
        return "outcome unknown, the change may or may not be applied: " + outcome.why();
    }

    private static String notLeader(Outcome.NotLeader outcome) {
        return outcome.leader().isEmpty()
                ? "no leader is known, nothing was changed"
                : "this node does not lead and " + outcome.leader() + " did not take the change, nothing was changed";
    }

    private static String text(Refusal reason) {
        return switch (reason) {
            case STALE_EPOCH -> "a later registration holds the broker's id";
            case WRONG_TERM -> "the expiry or fence was decided by an earlier leader";
            case BASE_MOVED -> "another write has changed the same data meanwhile";
            case NEWER_STATE_VERSION -> "the id is held by an address with a newer state version";
            case UNKNOWN_BROKER -> "there is no such broker";
            case TOO_LARGE -> "the change is too large";
            case NAME_TAKEN -> "another broker has this name, so stop or rename one of them";
            case OVERTAKEN ->
                "the registration may be older than an unregistration or a restart of its broker, so send it again";
            case FEATURE_LEVEL_TOO_LOW -> "the upgrade of the cluster is not finalized";
            case SETTING_IN_USE -> "the setting is in use";
            case TABLE_FULL -> "the table is full";
            case SESSION_EXPIRED ->
                "the session or the write's place in it is gone, and whether it was applied before"
                        + " is not known any more";
            case BODY_REQUIRED -> "the leader needs the registration's body"; // only used between nodes
        };
    }
}

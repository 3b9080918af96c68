package io.github.raftns.cli.node;

import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.codec.FrameException;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.ResponseCode;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import javax.net.ssl.SSLException;

/** Reports a request that got no usable response. The message is one line that says why, without the node's address. */
public final class CallFailed extends Exception {
    private static final long serialVersionUID = 1L;

    /** Says how far the request got. */
    public enum Kind {
        /** No connection could be made, so nothing was sent. */
        UNREACHABLE,
        /** The connection ended or the time ran out. The node may have executed the request. */
        NO_ANSWER,
        /** The node's access policy has refused the request, so it was not executed. */
        NOT_PERMITTED,
        /** The node has no leader, is behind or is overloaded, and has not executed the request. */
        UNAVAILABLE,
        /** The request was not executed, and would be rejected again. */
        REJECTED,
        /** The answer is another error or cannot be read. */
        BAD_ANSWER
    }

    private final Kind kind;

    CallFailed(String message) {
        this(Kind.BAD_ANSWER, message, null);
    }

    CallFailed(String message, Throwable cause) {
        this(Kind.BAD_ANSWER, message, cause);
    }

    CallFailed(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns the failure that an error response stands for. */
    static CallFailed of(IncomingResponse response) {
        int code = response.code();
        String remark = Objects.toString(response.remark(), "")
                .lines()
                .findFirst()
                .orElse("")
                .strip();
        if (code == ResponseCode.REQUEST_CODE_NOT_SUPPORTED) {
            return new CallFailed(
                    Kind.REJECTED,
                    "it does not know this request: this is not the remoting port of a raftns node,"
                            + " or the node is an older one",
                    null);
        }
        if (code == ResponseCode.NO_PERMISSION) {
            return notPermitted(remark);
        }
        if (code == ResponseCode.NOT_LEADER
                || code == ResponseCode.BEHIND
                || (code == ResponseCode.SYSTEM_BUSY && FrameworkReplies.saysNothingChanged(remark))) {
            return new CallFailed(Kind.UNAVAILABLE, remark, null);
        }
        if (code == ResponseCode.SYSTEM_ERROR && remark.startsWith("refused, ")) {
            return new CallFailed(Kind.REJECTED, remark, null);
        }
        return new CallFailed("it answers code " + code + (remark.isEmpty() ? "" : ": " + remark));
    }

    /** Keeps only the reason of a refusal. The remark also names an internal request, which users do not know. */
    public static CallFailed notPermitted(String remark) {
        String reason = remark.replaceFirst("^.*? is refused: ", "");
        return new CallFailed(Kind.NOT_PERMITTED, reason.isEmpty() ? "no permission" : reason, null);
    }

    /** Waits for a connection or a reply of the remoting client, which ends the wait at this timeout. */
    static <T> T await(Future<T> pending, Duration timeout) throws CallFailed {
        try {
            return pending.get();
        } catch (ExecutionException failed) {
            throw of(failed.getCause(), timeout);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CallFailed(Kind.NO_ANSWER, "the wait for its answer was interrupted", interrupted);
        }
    }

    /** Converts a failure of the remoting client or the HTTP client. */
    static CallFailed of(Throwable cause, Duration timeout) {
        if (cause.getCause() instanceof FrameException frame) {
            return frame.isHttp()
                    ? new CallFailed(
                            Kind.REJECTED, "this is an HTTP port; give the node's listenPort, such as 9876", cause)
                    : new CallFailed(
                            Kind.NO_ANSWER,
                            "its answer is not in RocketMQ's remoting protocol (" + frame.getMessage() + ")",
                            cause);
        }
        if (cause instanceof RpcException rpc) {
            Kind kind = rpc.kind() == RpcException.Kind.NOT_CONNECTED ? Kind.UNREACHABLE : Kind.NO_ANSWER;
            return new CallFailed(kind, reason(rpc, timeout), rpc);
        }
        return new CallFailed(Kind.NO_ANSWER, cause.toString(), cause);
    }

    private static String reason(RpcException fault, Duration timeout) {
        if (fault.getCause() instanceof SSLException tls) {
            return "TLS failed: " + tls.getMessage();
        }
        return switch (fault.kind()) {
            case NOT_CONNECTED -> {
                if (fault.getCause() instanceof UnknownHostException) {
                    yield "unknown host";
                }
                // The platform's message differs by transport and repeats the address.
                yield fault.getCause() instanceof ConnectException refused
                                && String.valueOf(refused.getMessage()).contains("refused")
                        ? "connection refused"
                        : fault.getMessage();
            }
            case BACKLOGGED -> fault.getMessage();
            case ALREADY_CLOSED, CLOSED -> "it closed the connection without an answer";
            case TIMED_OUT -> "no answer within " + timeout.toMillis() + " ms";
        };
    }
}

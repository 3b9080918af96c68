package io.github.raftns.client.call;

import io.github.raftns.client.api.Attempt;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Printable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Holds the response that completed a call, with the attempts that came before it.
 *
 * @param stamp {@link Stamp#NONE} where the answer carries none; a success always does
 * @param from the address that answered
 * @param maybeApplied of a write: an earlier attempt of the same call may have been executed too
 * @param afterNanos since the start of the call
 * @param before the outcomes of the earlier attempts; unmodifiable
 */
public record Reply(
        IncomingResponse response,
        Stamp stamp,
        HostPort from,
        boolean maybeApplied,
        long afterNanos,
        List<Attempt> before) {
    public Reply {
        Objects.requireNonNull(response, "response");
        Objects.requireNonNull(stamp, "stamp");
        Objects.requireNonNull(from, "from");
        before = List.copyOf(before);
    }

    public int code() {
        return response.code();
    }

    public boolean isSuccess() {
        return response.isSuccess();
    }

    public Optional<String> field(String name) {
        return Optional.ofNullable(response.extFields().get(name));
    }

    public EncodedBody body() {
        return response.body();
    }

    /** Returns the exception for a response that the caller does not expect. */
    public NameServerException refusal(Call call) {
        return refusal(call, asRefusal());
    }

    private String asRefusal() {
        String remark = response.remark() == null ? "" : ": " + Printable.excerpt(response.remark());
        return (response.code() == ResponseCode.NO_PERMISSION
                        ? "no permission"
                        : "refused with code " + response.code())
                + remark;
    }

    NameServerException refusal(Call call, String outcome) {
        return new NameServerException(Reason.REFUSED, call.describe() + ": refused", maybeApplied, attempts(outcome));
    }

    /** Returns all attempts, ending with this one under the given outcome. */
    List<Attempt> attempts(String outcome) {
        List<Attempt> all = new ArrayList<>(before);
        all.add(new Attempt(from, Duration.ofNanos(afterNanos), outcome));
        return all;
    }
}

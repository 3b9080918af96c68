package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.rpc.model.LogIndex;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Records the changes that a leader is asked for, and confirms them unless told otherwise. */
final class RecordingRuntime {
    /** The argument of each call. */
    final List<Object> changes = new ArrayList<>();

    Outcome outcome = new Outcome.Applied(new LogIndex(11), 0);

    RaftRuntime runtime() {
        return (RaftRuntime) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RaftRuntime.class}, (proxy, method, arguments) -> {
                    changes.add(arguments[0]);
                    return CompletableFuture.completedFuture(outcome);
                });
    }
}

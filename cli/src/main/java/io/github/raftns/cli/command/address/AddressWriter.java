package io.github.raftns.cli.command.address;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.InFlight;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.topics.Progress;
import io.github.raftns.client.NameServer;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.rpc.time.Futures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Writes the changes of an {@link AddressPlan}, each as one log entry. Main thread only. */
final class AddressWriter {
    private static final String NAMESPACE = OuterAddressMapping.NAMESPACE.value();
    private static final int WRITES_AT_ONCE = WriteNumber.WINDOW;

    private final NameServer cluster;
    private final Progress progress;
    private final List<AddressPlan.Change> changes;
    private int done;
    private Optional<Throwable> failure = Optional.empty();

    AddressWriter(NameServer cluster, Progress progress, List<AddressPlan.Change> changes) {
        this.cluster = cluster;
        this.progress = progress;
        this.changes = changes;
    }

    void write() throws CliFailure {
        writeAll(changes.stream().filter(change -> change.outer().isEmpty()).toList());
        writeAll(changes.stream().filter(change -> change.outer().isPresent()).toList());
    }

    private void writeAll(List<AddressPlan.Change> part) throws CliFailure {
        InFlight.ask(
                part,
                WRITES_AT_ONCE,
                change -> send(change)
                        .handle((stamp, fault) -> Optional.ofNullable(fault).map(Futures::cause)),
                (change, fault) -> count(fault));
        if (failure.isEmpty()) {
            return;
        }
        if (!(failure.get() instanceof NameServerException failed)) {
            throw new IllegalStateException("a write has failed unexpectedly", failure.get());
        }
        throw new CliFailure((done == 0
                        ? ""
                        : done + " of " + changes.size() + " changes are made, and a second run makes the rest: ")
                + NodeFailure.describe(failed));
    }

    private CompletableFuture<Stamp> send(AddressPlan.Change change) {
        return change.outer()
                .map(outer -> cluster.async().putKv(NAMESPACE, change.key(), outer))
                .orElseGet(() -> cluster.async().deleteKv(NAMESPACE, change.key()));
    }

    /** Returns whether to go on. */
    private boolean count(Optional<Throwable> fault) {
        failure = failure.or(() -> fault);
        if (fault.isEmpty()) {
            progress.countIfMany("writing mappings", ++done, changes.size());
        }
        return failure.isEmpty();
    }
}

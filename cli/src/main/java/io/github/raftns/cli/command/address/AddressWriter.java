package io.github.raftns.cli.command.address;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.NodeFailure;
import io.github.raftns.cli.node.InFlight;
import io.github.raftns.cli.topics.Progress;
import io.github.raftns.client.NameServer;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.rpc.model.OuterAddressMapping;
import java.util.List;
import java.util.Optional;

/** Writes the changes of an {@link AddressPlan}, each as one log entry. Main thread only. */
final class AddressWriter {
    private static final String NAMESPACE = OuterAddressMapping.NAMESPACE.value();
    private static final int WRITES_AT_ONCE = 32;

    private final NameServer cluster;
    private final Progress progress;
    private final List<AddressPlan.Change> changes;
    private int done;
    private Optional<NameServerException> failure = Optional.empty();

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
        InFlight.ask(part, WRITES_AT_ONCE, this::send, (_, fault) -> count(fault));
        if (failure.isPresent()) {
            CliFailure failed = NodeFailure.ofClient(failure.get());
            throw new CliFailure(
                    failed.kind(),
                    (done == 0
                                    ? ""
                                    : done + " of " + changes.size()
                                            + " changes are made, and a second run makes the rest: ")
                            + failed.getMessage());
        }
    }

    /** Returns why the change has failed, if it has. It runs on a virtual thread. */
    private Optional<NameServerException> send(AddressPlan.Change change) {
        try {
            change.outer()
                    .ifPresentOrElse(
                            outer -> cluster.putKv(NAMESPACE, change.key(), outer),
                            () -> cluster.deleteKv(NAMESPACE, change.key()));
            return Optional.empty();
        } catch (NameServerException failed) {
            return Optional.of(failed);
        }
    }

    /** Returns whether to go on. */
    private boolean count(Optional<NameServerException> fault) {
        failure = failure.or(() -> fault);
        if (fault.isEmpty()) {
            progress.countIfMany("writing mappings", ++done, changes.size());
        }
        return failure.isEmpty();
    }
}

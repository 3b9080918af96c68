package io.github.raftns.lab.node;

import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.LoopDisk;
import io.github.raftns.lab.network.SlowSyncs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says where a node runs: its address, host name, namespace and data directory.
 *
 * @param host the address it listens on
 * @param name by which the other nodes and clients know that host
 * @param wrapper the command that runs its JVM there
 * @param data where it keeps its state; empty for a directory of the lab
 */
public record NodePlace(String host, String name, List<String> wrapper, Optional<Path> data) {
    public static final NodePlace LOOPBACK = named("127.0.0.1");

    public NodePlace {
        wrapper = List.copyOf(wrapper);
    }

    /** On loopback, known by a name. */
    public static NodePlace named(String name) {
        return new NodePlace("127.0.0.1", name, List.of(), Optional.empty());
    }

    /** On loopback, with a disk of its own. */
    public static NodePlace with(LoopDisk disk) {
        return new NodePlace(LOOPBACK.host(), LOOPBACK.name(), disk.wrapper(), Optional.of(disk.directory()));
    }

    /** The same place, where the syncs of the server of this number can be delayed. */
    public NodePlace with(SlowSyncs syncs, int server) {
        return new NodePlace(
                host,
                name,
                Stream.concat(wrapper.stream(), syncs.wrapper(server).stream()).toList(),
                data);
    }

    /** The same place, with the JVM run by this command. */
    public NodePlace within(String... command) {
        return new NodePlace(host, name, List.of(command), data);
    }

    /** On a host of its own. */
    public static NodePlace on(LabNetwork.Host host) {
        return new NodePlace(host.address(), host.address(), host.wrapper(), Optional.empty());
    }
}

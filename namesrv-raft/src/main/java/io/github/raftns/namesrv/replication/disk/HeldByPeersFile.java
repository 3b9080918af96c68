package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Peer;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;

/** Stores the last committed entry that each other peer is known to hold. Without the file, nothing is known. */
final class HeldByPeersFile {
    private HeldByPeersFile() {}

    static Map<Peer, LogPosition> read(Layout layout) throws Damage {
        Map<Peer, LogPosition> held = new HashMap<>();
        if (Files.exists(layout.heldByPeers())) {
            Map<String, String> values = ChecksummedFile.read(layout.heldByPeers());
            values.remove(ChecksummedFile.CHECKSUM);
            values.forEach((peer, text) -> {
                String[] numbers = text.split(":", 2);
                held.put(Peer.parse(peer), new LogPosition(Long.parseLong(numbers[0]), Long.parseLong(numbers[1])));
            });
        }
        return held;
    }

    static void write(Layout layout, Map<Peer, LogPosition> held) {
        ChecksummedFile.write(
                layout.heldByPeers(),
                held.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue().term() + ":"
                                + each.getValue().index())
                        .sorted()
                        .toArray(String[]::new));
    }
}
